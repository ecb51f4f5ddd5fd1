/** Starts a command that makes many trials again once, in all the namespaces that its system's faults may need. */
import type { BackendChoice } from '../../../backends/choice.ts';
import { supportedFaults } from '../../../inputs/scenario/fault_support.ts';
import type { LoadedScenario } from '../../../inputs/scenario/load.ts';
import type { ExitCode } from '../../../model/exit_code.ts';
import { FAULTS, type FaultKind } from '../../../model/fault_kinds.ts';
import { processesOf } from '../../../model/hosting.ts';
import { hasLinks } from '../../../model/links.ts';
import type { Backend } from '../../../run/backend.ts';
import type { PlannedRun } from '../../../run/conductor.ts';
import { loopbackLossAvailable } from '../../../run/faults/loopback_loss.ts';
import { assertMakesTrials } from '../../../run/trial/trial.ts';
import type { Context } from '../../cli/context.ts';
import { enclosedScenario } from './inside.ts';
import { needsEnclosure, obtainForEnclosure, runEnclosed } from './outside.ts';

export interface TrialFaults {
  /** The kinds that the system supports, and that this user can inject on this machine. */
  readonly faults: readonly FaultKind[];
  /** The other kinds that the system supports. A reason is a sentence with the next step. */
  readonly unavailable: readonly { readonly kind: FaultKind; readonly reason: string }[];
}

/** `silence` strikes the monitoring, which a trial lacks, and `upgrade` needs a second version. */
const NOT_FOR_TRIALS: readonly FaultKind[] = ['silence', 'upgrade'];

/**
 * Call it before the command prints anything, since the command may begin again.
 * @param loaded any scenario of the system; its own faults do not matter
 * @returns the exit code of the process inside, if one was needed. In the process that makes the trials, their faults.
 */
export async function encloseTrials(
  context: Context,
  choice: BackendChoice,
  loaded: LoadedScenario,
): Promise<{ readonly exitCode: ExitCode } | TrialFaults> {
  const plain = await choice.plan(withFaults(loaded, []), []);
  assertMakesTrials(plain);
  const found = trialFaults(plain.backend, loaded);
  if (enclosedScenario() !== undefined) return found;
  // A system that prefers namespaces does without them for faults that only proxies inject, so neither plan has all needs.
  const faulty = await choice.plan(withFaults(loaded, found.faults), []);
  const namespaces = [...new Set([plain, faulty].flatMap(({ source }) => source.namespaces ?? []))];
  const plan: PlannedRun = { ...faulty, source: { ...faulty.source, namespaces } };
  if (!needsEnclosure(plan)) return found;
  await obtainForEnclosure(context, plan, {});
  const ended = await runEnclosed(context, plan, {});
  if (!('exitCode' in ended)) throw new Error('the process of the trials has sent the result of a single run');
  return ended;
}

export function trialFaults(backend: Backend, loaded: LoadedScenario): TrialFaults {
  const kinds = supportedFaults(loaded.manifest).filter((kind) => !NOT_FOR_TRIALS.includes(kind));
  const asked = kinds.map((kind) => ({ kind, reason: whyUnavailable(kind, backend, loaded) }));
  return {
    faults: asked.filter(({ reason }) => reason === undefined).map(({ kind }) => kind),
    unavailable: asked.flatMap(({ kind, reason }) => (reason === undefined ? [] : [{ kind, reason }])),
  };
}

function whyUnavailable(kind: FaultKind, backend: Backend, loaded: LoadedScenario): string | undefined {
  const { manifest, scenario } = loaded;
  if (!backend.faults.includes(kind))
    return backend.faultAdvice?.[kind] ?? `the backend ${backend.name} does not inject it`;
  const { family } = FAULTS[kind];
  const isAlone = processesOf(scenario) === 1 && manifest.backing === undefined;
  if (isAlone && (family === 'link' || family === 'network')) return 'a single node has no network to others';
  const loss = family === 'network' && hasLinks(manifest) ? loopbackLossAvailable() : true;
  if (loss !== true) return loss;
  // An obstacle is a sentence about a scenario and its fault. Only its end is about the kind.
  return backend
    .obstacle?.(withFaults(loaded, [kind]))
    ?.replace(/^.*? cannot run here: (the fault "\S+" \(\w+\) )?/, (_, named) => (named ? 'it ' : ''));
}

function withFaults(loaded: LoadedScenario, kinds: readonly FaultKind[]): LoadedScenario {
  const faults = kinds.map((kind) => ({ name: kind, kind, target: 'any', parameters: {}, atMs: 0, healAfterMs: 0 }));
  return { ...loaded, scenario: { ...loaded.scenario, faults } };
}
