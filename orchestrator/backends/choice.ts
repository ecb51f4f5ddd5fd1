/** Chooses the backend from the command line, and refuses what that backend cannot do. */

import type { Option } from 'commander';
import type { SystemManifest } from '../../api/system.ts';
import type { Systems } from '../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import type { ScenarioOptions } from '../inputs/scenario/resolve.ts';
import {
  type Feature,
  refusalText,
  type Subject,
  supports,
  type Withheld,
  whyNot,
  whyNotInjected,
} from '../model/capabilities.ts';
import { GamedayError } from '../model/error.ts';
import type { RunRecord } from '../model/record.ts';
import { flagWords } from '../model/repetition.ts';
import type { FaultPlan } from '../model/scenario.ts';
import type { Backend, Host, RunPlan } from '../run/index.ts';
import { BACKENDS } from './list.ts';

/** `--backend`, and the flags of all backends by their names in commander. */
export interface BackendFlagValues {
  readonly backend?: string;
}

/** The features that a command needs, each with the flag or the command that asks for it. */
export type Needs = Readonly<Partial<Record<Feature, string>>>;

export class BackendChoice {
  readonly #flags: BackendFlagValues;
  readonly #host: Host;
  /** The backends that `--backend` allows. */
  readonly #allowed: readonly Backend[];
  /** Undefined if the choice is left to each scenario. */
  readonly #chosen: Backend | undefined;
  #withheld: Promise<readonly Withheld[]> | undefined;

  /** Throws USAGE for a flag that would be ignored: the run might not be where it was meant to be. */
  constructor(flags: BackendFlagValues, host: Host, backends = BACKENDS) {
    const named = flags.backend;
    this.#flags = flags;
    this.#host = host;
    this.#allowed = backends.filter(
      ({ name, alsoChosenBy }) => named === undefined || named === name || named === alsoChosenBy,
    );
    const byFlag = this.#allowed.find((backend) => this.#choosingFlag(backend) !== undefined);
    this.#chosen = byFlag ?? (this.#allowed.length === 1 ? this.#allowed[0] : undefined);
    const chosenBy = (byFlag && this.#choosingFlag(byFlag)) ?? (named && `--backend ${named}`);
    for (const other of backends) {
      const [stray] = other === this.#chosen ? [] : this.#given(other);
      if (stray === undefined) continue;
      const needed = other.flags?.choosing?.[0] ?? `--backend ${other.name}`;
      throw new GamedayError(
        'USAGE',
        chosenBy ? `${stray.long} cannot be used with ${chosenBy}` : `${stray.long} needs ${needed}`,
      );
    }
  }

  /** The systems with their manifests as they hold on the chosen backend. */
  systems(systems: Systems): Systems {
    return systems.map(
      (manifest) => this.#backendOf(manifest)?.manifest?.(manifest, this.#flags, systems.home) ?? manifest,
    );
  }

  /** The options for reading a scenario, with those that the backend sets. */
  scenarioOptions(options: ScenarioOptions): ScenarioOptions {
    const withoutLoad = this.#chosen !== undefined && !supports(this.#chosen, 'load');
    // A backend without load leaves the faults out, so it refuses none.
    const placeOf = withoutLoad ? undefined : (subject: Subject) => this.backendFor(subject);
    const obtainTools = this.#host.obtain;
    return {
      ...options,
      withoutLoad,
      placeOf,
      obtainTools,
      ...this.#chosen?.scenarioOptions?.(this.#flags, this.#host),
    };
  }

  backendFor(subject: Subject): Backend {
    const asked = this.#backendOf(subject.manifest);
    return asked ?? this.#allowed.find((backend) => backend.isDefaultFor?.(subject)) ?? this.#allowed[0]!;
  }

  /** The backend that the command line chooses, else the one that the manifest asks for. */
  #backendOf(manifest: SystemManifest): Backend | undefined {
    return this.#chosen ?? this.#allowed.find((backend) => backend.isAskedForBy?.(manifest));
  }

  /** What the user may not do in the place that the command line names. The place is asked once. */
  withheld(): Promise<readonly Withheld[]> {
    this.#withheld ??= this.#chosen?.withheldBy?.(this.#flags, this.#host) ?? Promise.resolve([]);
    return this.#withheld;
  }

  /** Says why the backend cannot run a scenario that has passed its checks, or not as the command asks. Creates nothing. */
  async refusal(loaded: LoadedScenario, needs: Needs = {}): Promise<string | undefined> {
    const backend = this.backendFor(loaded);
    for (const [feature, askedBy] of Object.entries(needs) as [Feature, string | undefined][]) {
      const lack = askedBy && whyNot(backend, feature);
      if (lack) return refusalText(backend, loaded.scenario, `it does not support ${askedBy}, since ${lack}`);
    }
    const reason =
      (loaded.scenario.simulator && whyNot(backend, 'virtualTime')) ??
      (await backend.refusal?.(loaded, this.#flags, this.#host)) ??
      (await this.#withheldFault(backend, loaded));
    return reason && refusalText(backend, loaded.scenario, reason);
  }

  async #withheldFault(backend: Backend, { scenario, manifest }: LoadedScenario): Promise<string | undefined> {
    if (scenario.faults.length === 0 || (await this.withheld()).length === 0) return undefined;
    const place = { ...backend, withheld: await this.withheld() };
    const whyNotFor = ({ kind }: FaultPlan) => whyNotInjected(place, kind, manifest);
    const fault = scenario.faults.find(whyNotFor);
    return fault && `it cannot inject "${fault.name}", since ${whyNotFor(fault)}`;
  }

  /** Lets the backend prepare a scenario that it has not refused. */
  async plan(loaded: LoadedScenario, moreArguments: readonly string[]): Promise<RunPlan> {
    const backend = this.backendFor(loaded);
    const source = await backend.prepare(loaded, this.#flags, this.#host);
    const withheld = await this.withheld();
    return {
      loaded,
      backend: withheld.length > 0 ? { ...backend, withheld } : backend,
      source,
      arguments: [...this.#arguments(), ...moreArguments],
    };
  }

  #arguments(): string[] {
    const own = this.#chosen?.flags;
    const values: Record<string, unknown> = { ...this.#flags, ...own?.recorded?.(this.#flags, this.#host) };
    const words = (own?.options() ?? []).flatMap((option) => {
      const value = values[option.attributeName()];
      if (value === undefined) return [];
      return option.isBoolean() ? [option.long!] : [option.long!, String(value)];
    });
    return [...flagWords({ backend: this.#flags.backend }), ...words];
  }

  #given({ flags }: Backend): Option[] {
    const values: Record<string, unknown> = { ...this.#flags };
    return (flags?.options() ?? []).filter((option) => values[option.attributeName()] !== undefined);
  }

  #choosingFlag(backend: Backend): string | undefined {
    return this.#given(backend).find(({ long }) => backend.flags!.choosing?.includes(long!))?.long;
  }
}

/** The backend of a stored run. Undefined if another version of Gameday ran it on one that this version lacks. */
export function backendOfRun(record: RunRecord): Backend | undefined {
  return BACKENDS.find(({ name }) => name === record.backend);
}
