/** A backend decides where the nodes of a run are, and how its series are gathered. `backends/list.ts` lists them. */

import type { Option } from 'commander';
import type { SystemManifest } from '../../api/system.ts';
import type { ToolName } from '../../tools/catalogue.ts';
import type { ObtainOptions } from '../../tools/obtain.ts';
import type { RunDirectory } from '../context/directory.ts';
import type { Tools } from '../context/options.ts';
import type { KilledRun } from '../context/resume_state.ts';
import type { RunContext } from '../context/run_context.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import type { ScenarioOptions } from '../inputs/scenario/resolve.ts';
import type { Cluster, ClusterOptions } from '../members/types.ts';
import type { Place, Subject, Withheld } from '../model/capabilities.ts';
import type { RunRecord } from '../model/record.ts';
import type { Namespace } from '../programs/namespaces/own.ts';

/**
 * A place for a run's nodes and a way to gather its series. `Flags` is the type of the backend's own flag values.
 * `check` and the help load every backend, so what only a run needs, such as this room, is imported in `prepare`.
 */
export interface Backend<Flags = object> extends Place {
  /** Describes the backend in one line of the manual. */
  readonly description: string;
  readonly flags?: BackendFlags<Flags>;
  /** Another value of `--backend` under which this one may still be chosen, by its flags or by the manifest. */
  readonly alsoChosenBy?: string;

  /** Returns whether the manifest asks for this backend. It is then used unless the command line chooses another one. */
  isAskedForBy?(manifest: SystemManifest): boolean;
  /** Whether it runs the scenario when the command line chooses no backend. */
  isDefaultFor?(subject: Subject): boolean;
  /** Adapts the manifest to this backend. Scenarios are checked against the result. */
  manifest?(manifest: SystemManifest, flags: Flags, home: string): SystemManifest | Promise<SystemManifest>;
  /** Changes how scenarios are read. */
  scenarioOptions?(flags: Flags, host: Host): Partial<ScenarioOptions>;
  /** Returns a reason against the scenario that no ability expresses. `gameday check` calls it too, so it must not contact anything. */
  refusal?(loaded: LoadedScenario, flags: Flags, host: Host): string | undefined | Promise<string | undefined>;
  /** Asks the place that the flags name what the user may not do there. It contacts nothing if they name none. */
  withheldBy?(flags: Flags, host: Host): Promise<Withheld[]>;
  /** Says what this machine lacks for the scenario, such as root. `gameday check` shows it as a warning, and `prepare` must throw. */
  obstacle?(loaded: LoadedScenario): string | undefined;
  /** Called for every scenario before the first one runs. It may check the surroundings, but must create nothing. */
  prepare(loaded: LoadedScenario, flags: Flags, host: Host): Source | Promise<Source>;
  /** Finds the remains of a killed run for `gameday resume`, or says why it cannot be resumed. `cluster` adopts its nodes. */
  findKilledRun?(run: StoredRun): Promise<(KilledRun & { cluster: ClusterDriver['start'] }) | string>;
  /**
   * For `gameday down --all`: removes the leftovers of a run that is no longer in progress, other than local processes.
   * @returns a sentence on what was removed or deliberately kept; undefined if there were no leftovers
   */
  cleanUp?(run: StoredRun, host: Host): Promise<string | undefined>;
  /** Removes the leftovers whose runs are in other folders, or have been deleted. It yields a sentence for each. */
  cleanUpUnrecorded?(): AsyncIterable<string>;
}

export interface BackendFlags<Flags> {
  /** The heading of these flags in the help. */
  readonly heading: string;
  options(): Option[];
  /** The flags that choose the backend without `--backend`, such as `--targets`. */
  readonly choosing?: readonly string[];
  /** Returns the values for `run.json` where `String(value)` is not enough: paths become absolute, and secrets are removed. */
  recorded?(flags: Flags, host: Host): Partial<Record<keyof Flags, string | undefined>>;
}

/** What a backend may use of the command that calls it. */
export interface Host {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly workingDirectory: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly signal: AbortSignal;
  /** Obtains tools, and shows the progress. */
  obtain(names: readonly ToolName[]): Promise<Tools>;
}

export interface StoredRun {
  readonly directory: RunDirectory;
  readonly record: RunRecord;
}

/** Gathers the data of one run. */
export interface Source {
  /** The tools to obtain before `gather`. Prometheus is always obtained, for the judge. */
  readonly tools: readonly ToolName[];
  /** The namespaces that `gather` needs for itself. `run` and `drill` then start themselves again inside them. */
  readonly namespaces?: readonly Namespace[];
  /** Obtains what `gather` needs besides `tools` into the cache. It is called outside the namespaces, where downloads work. */
  obtain?(options: ObtainOptions): Promise<unknown>;
  /** Writes rules, series and `run.json` to the run directory, and removes everything else that it created. */
  gather(run: RunContext): Promise<void>;
  /** Present if this process starts the nodes itself. Trials need it. */
  readonly driver?: ClusterDriver;
  /** Present if only another process reaches the nodes. It starts them for the visit, and removes them when that has ended. */
  visit?(run: RunContext, visit: Visit): Promise<void>;
}

/** Work that is done beside the nodes, in place of a run. */
export interface Visit {
  /** The path of one of Gameday's modules. The other process calls its default export, which is a `Visitor`. */
  readonly module: string;
  readonly argument: unknown;
  /** The nodes of visits with the same value share their machines if they can. */
  readonly neighbours: string;
  /** `call` returns one of the methods that the visitor serves. Arguments travel as JSON, and results as structured clones. It must not reject. */
  use(call: <Method>(name: string) => Method): Promise<void>;
}

/** `serve` resolves when the visit's `use` has ended. */
export type Visitor<Argument> = (
  run: RunContext,
  driver: ClusterDriver,
  argument: Argument,
  serve: (methods: object) => Promise<void>,
) => Promise<void>;

/** The part of a live run that differs between backends. `liveSource` makes a source of it. */
export interface ClusterDriver {
  /** The port of the receiver, if Gameday cannot tell the nodes where to push. */
  readonly receiverPort?: number;
  /** The tools that its nodes and faults need. */
  readonly tools?: readonly ToolName[];
  /** Resolves when every node is ready. If it rejects, nothing is left running. */
  start(options: ClusterOptions, run: RunContext): Promise<Cluster>;
  /** Removes what `start` has made around the nodes, such as their network. It is called last, also if `start` has failed. */
  close?(): Promise<void>;
  /** Whether no other process can reach the nodes. The run then serves their statuses, for `gameday watch`. */
  readonly hidesNodes?: boolean;
}
