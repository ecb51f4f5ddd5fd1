/** A whole search, and its result as `--json` prints it. */
import { EXIT, type ExitCode, errorRecord, errorText, interruptedBy } from '../model/index.ts';
import type { Capabilities } from './capabilities.ts';
import type { SearchContext } from './context.ts';
import type { Coverage } from './coverage.ts';
import { Exploration, type Incident } from './exploration.ts';
import { Finding, type Reproduction } from './finding.ts';
import { Reduction } from './reduction.ts';
import type { Space } from './space.ts';

export interface Budgets {
  readonly searchMs: number;
  /** 0 stops at the finding. */
  readonly shrinkMs: number;
}

export interface SearchResult {
  readonly exitCode: ExitCode;
  readonly result: 'finding' | 'no finding' | 'inconclusive';
  /** Why the search is inconclusive. */
  readonly reason?: string;
  /** The signal that ended it. */
  readonly interrupted?: string;
  readonly system: string;
  readonly seed: number;
  /** This and the next four fields are about the trials until the finding. */
  readonly seconds: number;
  readonly trials: number;
  readonly judgedTrials: number;
  readonly trialsPerMinute: number;
  readonly faultsPerMinute: number;
  readonly finding: FindingResult | null;
  readonly covered: Pick<
    Coverage,
    'operations' | 'faults' | 'loads' | 'operationKinds' | 'nodes' | 'parameters' | 'checkers'
  >;
  readonly notCovered: {
    /** What the search could have tried, and no judged trial had. */
    readonly untried: readonly string[];
    /** What it could not try, each with the reason. */
    readonly leftOut: readonly string[];
    readonly undecided: Coverage['undecided'];
  };
  /** The trials in which a node ended by itself, or did not come back. */
  readonly casualties: readonly Incident[];
  readonly unjudged: readonly Incident[];
}

export interface FindingResult {
  readonly checker: string;
  readonly alert: string;
  readonly text: string;
  readonly trial: number;
  readonly secondsToFinding: number;
  /** Null if that was not settled. */
  readonly hasRepeated: boolean | null;
  readonly reproduces: Reproduction;
  readonly steps: readonly string[];
  readonly isSmallest: boolean;
  /** This and the following fields are paths. */
  readonly scenario: string;
  readonly report: string | null;
  readonly original: string;
  readonly directory: string;
}

/**
 * An interruption ends the search with what it has, and so does an error after a finding.
 * @throws USAGE if the system allows no trial
 */
export async function search(context: SearchContext, budgets: Budgets, signal: AbortSignal): Promise<SearchResult> {
  const exploration = new Exploration(context);
  let finding: Finding | undefined;
  try {
    const firstTrial = await exploration.run(budgets.searchMs);
    finding = firstTrial && new Finding(firstTrial, context);
    if (finding !== undefined) context.progress.found(finding.scenario);
    if (finding !== undefined && budgets.shrinkMs > 0) await new Reduction(finding, context, budgets.shrinkMs).run();
  } catch (error) {
    if (!signal.aborted && finding === undefined) throw error;
    if (!signal.aborted) context.progress.ended(`the search ends here: ${errorText(errorRecord(error))}`, true);
  } finally {
    context.folder.close();
  }
  return summarize(context, exploration, finding, signal);
}

function summarize(
  { system, seed, capabilities }: SearchContext,
  { coverage, nodeLosses, unjudged, elapsedMs }: Exploration,
  finding: Finding | undefined,
  signal: AbortSignal,
): SearchResult {
  const space = capabilities.space();
  const interrupted = interruptedBy(signal);
  const reason = finding ? undefined : whyInconclusive(capabilities, coverage);
  const ownCode = finding ? EXIT.fail : reason === undefined ? EXIT.pass : EXIT.inconclusive;
  const perMinute = (count: number) => (elapsedMs === 0 ? 0 : Math.round((600_000 * count) / elapsedMs) / 10);
  const { operations, faults, loads, operationKinds, nodes, parameters, checkers, undecided } = coverage;
  return {
    exitCode: interrupted === undefined ? ownCode : EXIT[interrupted],
    result: finding ? 'finding' : reason === undefined ? 'no finding' : 'inconclusive',
    reason,
    interrupted,
    system,
    seed,
    seconds: toSeconds(elapsedMs),
    trials: coverage.trials,
    judgedTrials: coverage.judgedTrials,
    trialsPerMinute: perMinute(coverage.trials),
    faultsPerMinute: perMinute(coverage.injections),
    finding: finding === undefined ? null : findingResult(finding),
    covered: { operations, faults, loads, operationKinds, nodes, parameters, checkers },
    notCovered: { untried: untried(space, coverage), leftOut: capabilities.leftOut(), undecided },
    casualties: nodeLosses,
    unjudged,
  };
}

function whyInconclusive(capabilities: Capabilities, coverage: Coverage): string | undefined {
  const hasFaults = capabilities.hasFaults();
  const reason = coverage.whyInconclusive(hasFaults);
  if (reason !== undefined || hasFaults || !capabilities.namesFaults()) return reason;
  return 'none of the named faults can be tried: name others with --faults, or `none` to search the load alone';
}

function findingResult(finding: Finding): FindingResult {
  const { firstTrial, counterexample, hasRepeated = null, reproduction, steps, isSmallest, report = null } = finding;
  const { checker, alert, text } = counterexample.objection;
  return {
    checker,
    alert,
    text,
    trial: firstTrial.trial,
    secondsToFinding: toSeconds(firstTrial.afterMs),
    hasRepeated,
    reproduces: reproduction,
    steps,
    isSmallest,
    scenario: finding.scenario,
    report,
    original: finding.original,
    directory: finding.directory,
  };
}

function untried({ parameters, varied, choices }: Space, coverage: Coverage): string[] {
  const { workloads, scripts, faults } = choices(parameters);
  const missing = (names: readonly string[], counts: Readonly<Record<string, number>>) =>
    names.filter((name) => counts[name] === undefined);
  const kinds = workloads.flatMap(({ name, writes, reads }) =>
    writes.length + reads.length < 2 || coverage.loads[name] === undefined
      ? []
      : [...writes, ...reads].map((kind) => `${name}: ${kind}`),
  );
  const values = Object.entries(varied).flatMap(([name, all]) => all.map((value) => `${name}=${value}`));
  return [
    ...missing([...workloads.map(({ name }) => name), ...scripts.map(({ script }) => script!)], coverage.loads),
    ...missing(kinds, coverage.operationKinds),
    ...missing(
      faults.map(({ kind }) => kind),
      coverage.faults,
    ),
    ...missing(values, coverage.parameters),
  ];
}

function toSeconds(milliseconds: number): number {
  return Math.round(milliseconds / 100) / 10;
}
