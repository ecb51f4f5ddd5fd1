/** Runs every checker of a model on one history. */
import { ENTRY_MODELS, type Model } from '../api/checkers.ts';
import { type Claims, ISOLATION_LEVELS } from '../api/claims.ts';
import { appliesTo, type Example, type HistoryChecker, type HistoryInput } from './checker.ts';
import { FINAL_READER, finalEntries } from './history/final_reads.ts';
import { clockReason, type History, historyOf, READ, UNKNOWN } from './history/history.ts';
import { HISTORY_CHECKERS } from './kinds/list.ts';
import { OPERATION_KINDS, type Operation, type OperationKind } from './types/findings.ts';

export interface CheckOptions {
  readonly model: Model;
  /** What the system promises. The model `list-append` needs `isolation`. */
  readonly claims?: Claims;
  /** Ends a search for a linearization that runs on threads. */
  readonly signal?: AbortSignal;
}

/** The full result of each checker that ran, by its name. */
export type Results = {
  readonly [Name in keyof typeof HISTORY_CHECKERS]?: Awaited<ReturnType<(typeof HISTORY_CHECKERS)[Name]['check']>>;
};

/** What one checker found wrong. */
export interface CheckFinding {
  readonly checker: keyof Results;
  /** A clause such as `2 of 900 acknowledged writes are lost`. */
  readonly text: string;
  readonly count: number;
  /** The first cases. */
  readonly examples: readonly Example[];
}

export interface CheckResult {
  /** `unknown` if nothing was found, and a checker could not decide or had nothing to judge. */
  readonly valid: boolean | 'unknown';
  /** Why `valid` is `unknown`; otherwise null. */
  readonly reason: string | null;
  readonly findings: readonly CheckFinding[];
  /** Sentences on what the history does not try to show, for example because it has no reads. */
  readonly notes: readonly string[];
  readonly results: Results;
}

const ON_ENTRIES: readonly OperationKind[] = ['create', 'update', 'delete', 'clear', 'read', 'compare_and_set'];
const OPERATIONS_BY_MODEL: Readonly<Record<Model, readonly OperationKind[]>> = {
  register: ON_ENTRIES,
  replicated: ON_ENTRIES,
  counter: ['add', 'read'],
  ledger: ['create', 'update', 'read'],
  set: ['create', 'update', 'clear', 'read'],
  'list-append': ['transaction'],
  log: ['append', 'read'],
  queue: ['append', 'take'],
  bank: ['create', 'transfer', 'read'],
};

/** In these models only the final reads can show a lost write. */
const NEED_FINAL_READS: readonly Model[] = ['set', 'ledger'];

/**
 * Checks a history against a model. Rejects with a RangeError if an option or an operation is invalid.
 * @param operations those of each client in their order, and then the final reads, if there are any
 */
export async function check(operations: Iterable<Operation> | History, options: CheckOptions): Promise<CheckResult> {
  const { model, claims = {}, signal } = options;
  const history = Symbol.iterator in operations ? historyOf(operations) : operations;
  validate(history, model, claims);
  const obstacle = history.length === 0 ? 'the history has no operations' : clockReason(history);
  if (obstacle !== null) return { valid: 'unknown', reason: obstacle, findings: [], notes: [], results: {} };
  const hasEntries = ENTRY_MODELS.some((each) => each === model);
  const unread = hasEntries ? nodesWithUnansweredFinalReads(history) : [];
  const finalStates = hasEntries ? finalEntries(history).filter(({ node }) => !unread.includes(node)) : [];
  const { findings, doubts, notes, results } = await runCheckers({ model, claims, history, finalStates, signal });
  doubts.unshift(...unread.map((node) => `a final read at node ${node} got no answer`));
  if (findings.length > 0 && history.truncatedLines > 0) {
    const reason = `${findings[0]!.text}, but the history is cut off, and the missing operations may explain that`;
    return { valid: 'unknown', reason, findings: [], notes, results };
  }
  if (findings.length > 0) return { valid: false, reason: null, findings, notes, results };
  return { valid: doubts.length === 0 || 'unknown', reason: doubts.join('; ') || null, findings, notes, results };
}

/** What such a node holds is not known, so nothing counts as missing there. */
function nodesWithUnansweredFinalReads({ length, processes, kinds, outcomes, nodes }: History): number[] {
  const found = new Set<number>();
  for (let row = 0; row < length; row++)
    if (processes[row] === FINAL_READER && kinds[row] === READ && outcomes[row] === UNKNOWN) found.add(nodes[row]!);
  return [...found];
}

async function runCheckers(input: HistoryInput) {
  const findings: CheckFinding[] = [];
  const doubts = new Set<string>();
  const notes = new Set<string>();
  const results: Record<string, unknown> = {};
  for (const [name, checker] of Object.entries<HistoryChecker>(HISTORY_CHECKERS)) {
    if (!appliesTo(checker, input.model)) continue;
    if (name === 'durability' && input.finalStates.length === 0) {
      const list = NEED_FINAL_READS.includes(input.model) ? doubts : notes;
      list.add('the history has no final reads, so a lost write may not show');
      continue;
    }
    const result = await checker.check(input);
    results[name] = result;
    const { undecided } = checker.tally(result);
    const finding = checker.finding(result);
    if (undecided != null) doubts.add(undecided);
    else if (finding !== null) {
      const examples = checker.examples?.(result).items ?? [];
      findings.push({ checker: name as keyof Results, text: finding.text, count: finding.count, examples });
    } else {
      const vacuous = checker.whyVacuous?.(input);
      if (vacuous !== undefined) (vacuous.isNotAsked ? notes : doubts).add(vacuous.problem);
    }
  }
  return { findings, doubts: [...doubts], notes: [...notes], results: results as Results };
}

function validate({ kinds, processes, length, valueNames }: History, model: Model, { isolation }: Claims): void {
  if (!Object.hasOwn(OPERATIONS_BY_MODEL, model))
    throw new RangeError(`model ${model}: requires one of ${Object.keys(OPERATIONS_BY_MODEL).join(', ')}`);
  if (model === 'list-append' && !ISOLATION_LEVELS.includes(isolation!))
    throw new RangeError(`claims.isolation ${isolation}: requires one of ${ISOLATION_LEVELS.join(', ')}`);
  const allowed = OPERATIONS_BY_MODEL[model];
  const foreign = OPERATION_KINDS.find((kind, number) => !allowed.includes(kind) && kinds.includes(number));
  if (foreign !== undefined)
    throw new RangeError(`operation ${foreign}: the model ${model} requires one of ${allowed.join(', ')}`);
  const noNumber = model === 'counter' ? valueNames.find((value) => !/^-?\d+$/.test(value)) : undefined;
  if (noNumber !== undefined) throw new RangeError(`value ${noNumber}: the model counter requires a whole number`);
  for (let row = 0; model === 'log' && row < length; row++)
    if (kinds[row] === READ && processes[row] !== FINAL_READER)
      throw new RangeError(`read of process ${processes[row]}: the model log judges only final reads`);
}
