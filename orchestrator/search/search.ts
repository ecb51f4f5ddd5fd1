/** A whole search, and its result as `--json` prints it. */
import { tidy } from '../files/housekeeping.ts';
import { errorRecord, errorText, interruptedBy } from '../model/error.ts';
import { EXIT, type ExitCode } from '../model/exit_code.ts';
import type { Agenda, Tally } from './agenda.ts';
import type { Capabilities } from './capabilities.ts';
import type { SearchContext } from './context.ts';
import type { Coverage } from './coverage.ts';
import { Exploration, type Incident } from './exploration.ts';
import { type Bug, type FindingResult, Findings, findingResult } from './finding.ts';
import type { Stage } from './list/experiment.ts';
import { Reduction } from './reduction.ts';
import type { Space } from './space.ts';

export interface Budgets {
  readonly searchMs: number;
  /** 0 stops at the finding. */
  readonly shrinkMs: number;
  /** Whether the trials go on after a finding, until `searchMs` is over. */
  readonly keepsGoing?: boolean;
}

export interface SearchResult {
  readonly exitCode: ExitCode;
  readonly result: 'finding' | 'no finding' | 'inconclusive';
  /** Why the search is inconclusive. */
  readonly reason?: string;
  /** The signal that ended it. */
  readonly interrupted?: string;
  readonly system: string;
  /** The search's own folder, which has its reports. */
  readonly directory: string;
  readonly seed: number;
  /** The most trials that ran side by side. */
  readonly jobs: number;
  /** This and the next six fields are about the trials before any shrinking. */
  readonly seconds: number;
  readonly trials: number;
  readonly judgedTrials: number;
  readonly trialsPerMinute: number;
  /** It counts the trials that were judged. */
  readonly verdictsPerMinute: number;
  /** It counts the faults that struck in a trial that was judged. */
  readonly faultsPerMinute: number;
  /** The share of the trials' time in which the load ran, from 0 to 1. */
  readonly loadShare: number;
  /** The first of `findings`. */
  readonly finding: FindingResult | null;
  /** One for each kind, in the order in which they were found. There are several only with `--keep-going`. */
  readonly findings: readonly FindingResult[];
  /** With `--continue`, this and `crashPoints` include the earlier searches. With `--shard`, they are about its part. */
  readonly experiments: {
    /** An experiment is covered if all its faults struck, and all checkers decided. */
    readonly stages: Readonly<Record<Stage, Tally>>;
    /** How long the others would take at the pace of this search. Null if no trial was judged. */
    readonly secondsLeft: number | null;
    /** Those that were tried, and are not covered. */
    readonly missed: ReturnType<Agenda['misses']>;
  };
  readonly crashPoints: {
    /** The number of different calls that the nodes were seen to make on their data. */
    readonly known: number;
    /** The number of those at which a node was ended. */
    readonly struck: number;
    /** The others. */
    readonly neverStruck: readonly string[];
  };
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
    /** The planned injections that did not strike, by kind, with the last reason. */
    readonly missed: Coverage['missed'];
  };
  /** The trials in which a node ended by itself, or did not come back. Those that nothing excuses are findings, too. */
  readonly casualties: readonly Incident[];
  readonly unjudged: readonly Incident[];
}

/**
 * An interruption ends the search with what it has, and so does an error after a finding.
 * @throws USAGE if the system allows no trial
 */
export async function search(context: SearchContext, budgets: Budgets, signal: AbortSignal): Promise<SearchResult> {
  const findings = new Findings(context, budgets.keepsGoing ?? false);
  const exploration = new Exploration(context, findings);
  try {
    await exploration.run(budgets.searchMs);
    if (budgets.shrinkMs > 0) await reduceAll(findings.all, context, budgets.shrinkMs);
  } catch (error) {
    if (!signal.aborted && findings.all.length === 0) throw error;
    if (!signal.aborted) context.progress.ended(`the search ends here: ${errorText(errorRecord(error))}`, true);
  } finally {
    tidy('write findings.json', () => findings.save());
    exploration.save();
    context.folder.close();
  }
  return summarize(context, exploration, findings.all.map(findingResult), signal);
}

/** Each finding gets an equal share of the time that is left. The rare ones go first, as they are less likely to be known. */
async function reduceAll(findings: readonly Bug[], context: SearchContext, budgetMs: number): Promise<void> {
  const { runner, progress } = context;
  let leftMs = budgetMs;
  for (const [place, finding] of findings.toSorted((a, b) => a.count - b.count).entries()) {
    const shareMs = leftMs / (findings.length - place);
    const beganAt = runner.now();
    if (findings.length > 1) progress.reducing?.(finding.scenario);
    await new Reduction(finding, context, shareMs).run();
    // The last trial and the runs for the report come after a share, and are not taken from the next.
    leftMs -= Math.min(shareMs, runner.now() - beganAt);
  }
}

function summarize(
  { system, seed, capabilities, folder }: SearchContext,
  { agenda, coverage, nodeLosses, unjudged, doubts, jobs, elapsedMs, trialsMs }: Exploration,
  findings: readonly FindingResult[],
  signal: AbortSignal,
): SearchResult {
  const [finding = null] = findings;
  const space = capabilities.space();
  const interrupted = interruptedBy(signal);
  const reason = finding
    ? undefined
    : (doubts[0] ?? whyInconclusive(capabilities, coverage) ?? agenda.whyInconclusive());
  const ownCode = finding ? EXIT.fail : reason === undefined ? EXIT.pass : EXIT.inconclusive;
  const perMinute = (count: number) => (elapsedMs === 0 ? 0 : Math.round((600_000 * count) / elapsedMs) / 10);
  const { operations, faults, loads, operationKinds, nodes, parameters, checkers, undecided, missed } = coverage;
  const points = agenda.crashPoints();
  const neverStruck = [...points].flatMap(([name, isStruck]) => (isStruck ? [] : name)).sort();
  const stages = agenda.tallies();
  const misses = agenda.misses();
  const open = Object.values(stages).reduce((sum, { covered, total }) => sum + total - covered, 0);
  const left = open - misses.filter(({ isGivenUp }) => isGivenUp).length;
  const secondsLeft =
    coverage.judgedTrials === 0 ? null : Math.round((left * elapsedMs) / 1000 / coverage.judgedTrials);
  return {
    exitCode: interrupted === undefined ? ownCode : EXIT[interrupted],
    result: finding ? 'finding' : reason === undefined ? 'no finding' : 'inconclusive',
    reason,
    interrupted,
    system,
    directory: folder.path,
    seed,
    jobs,
    seconds: Math.round(elapsedMs / 100) / 10,
    trials: coverage.trials,
    judgedTrials: coverage.judgedTrials,
    trialsPerMinute: perMinute(coverage.trials),
    verdictsPerMinute: perMinute(coverage.judgedTrials),
    faultsPerMinute: perMinute(coverage.injections),
    loadShare: elapsedMs === 0 ? 0 : Math.round((100_000 * coverage.loadSeconds) / Math.max(elapsedMs, trialsMs)) / 100,
    finding,
    findings,
    experiments: { stages, secondsLeft, missed: misses },
    crashPoints: { known: points.size, struck: points.size - neverStruck.length, neverStruck },
    covered: { operations, faults, loads, operationKinds, nodes, parameters, checkers },
    notCovered: {
      untried: untried(space, coverage),
      leftOut: [...capabilities.leftOut(), ...agenda.reactions.leftOut()],
      undecided,
      missed,
    },
    casualties: nodeLosses,
    unjudged,
  };
}

function whyInconclusive(capabilities: Capabilities, coverage: Coverage): string | undefined {
  const hasFaults = capabilities.hasFaults();
  const reason = coverage.whyInconclusive(hasFaults, capabilities.namesFaults());
  if (reason !== undefined || hasFaults || !capabilities.namesFaults()) return reason;
  return 'none of the named faults can be tried: name others with --faults, or `none` to search the load alone';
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
