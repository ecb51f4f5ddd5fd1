/** A thread that imports the manifest, and runs one of its `ownCheckers`. An exception ends it with an error. */
import { inspect } from 'node:util';
import { parentPort, workerData } from 'node:worker_threads';
import type { OwnFinding, ParameterValues, System } from '../../../../api/system.ts';
import { printable } from '../../../../basics/printable.ts';
import {
  eachOperation,
  FINAL_READER,
  type History,
  identityOf,
  type MarkedOperation,
  type NodeEntries,
  type Operation,
} from '../../../../checkers/index.ts';
import type { OwnCheck } from '../../../model/checkers.ts';
import { importUserModule } from '../../manifest/user_module.ts';

export interface OwnTask {
  readonly file: string;
  readonly name: string;
  readonly parameters: ParameterValues;
  readonly history: History;
  readonly finalStates: readonly NodeEntries[];
}

export type OwnAnswer = (Pick<OwnCheck, 'count' | 'findings'> | { readonly problem: string }) & {
  readonly marked?: readonly MarkedOperation[];
};

const FINDINGS_SHOWN = 20;
const FINDING_LENGTH_MAX = 500;

async function work({ file, name, parameters, history, finalStates }: OwnTask): Promise<OwnAnswer> {
  const checker = ((await importUserModule(file)).default as System).ownCheckers?.[name];
  if (checker === undefined) return { problem: 'is no longer in the manifest' };
  const all = [...eachOperation(history)].sort((one, other) => one.start - other.start);
  const findings = new Set<string>();
  const named = new Map<string, string>();
  let count = 0;
  // Nodes that differ are judged one by one, and the one with the most findings is counted.
  for (const { entries } of finalStates.length > 0 ? finalStates : [{ entries: new Map<string, string>() }]) {
    const operations = all.filter(({ process }) => process !== FINAL_READER);
    const finalReads = all.filter(({ process }) => process === FINAL_READER);
    const answer: unknown = await checker({ operations, finalReads, entries, parameters });
    if (!isFindings(answer))
      return { problem: `returned ${cut(inspect(answer))}: expected a list of sentences, or [] if nothing is wrong` };
    for (const finding of answer.slice(0, FINDINGS_SHOWN))
      findings.add(cut(typeof finding === 'string' ? finding : finding.text));
    for (const { text, operations } of answer.filter((finding) => typeof finding !== 'string')) {
      const reason = cut(text);
      for (const operation of operations) named.set(identityOf(operation), reason);
    }
    count = Math.max(count, answer.length, findings.size);
  }
  const marked = named.size === 0 ? [] : markedIn(history, named, `finding of ${name}`);
  return { count, findings: [...findings].slice(0, FINDINGS_SHOWN), marked };
}

/** Looks the named operations up in the history, since a checker may have copied or changed them. */
function markedIn(history: History, reasons: ReadonlyMap<string, string>, what: string): MarkedOperation[] {
  return [...eachOperation(history)].flatMap((operation) => {
    const reason = reasons.get(identityOf(operation));
    return reason === undefined || operation.process === FINAL_READER ? [] : [{ operation, what, reason }];
  });
}

function isFindings(answer: unknown): answer is OwnFinding[] {
  return Array.isArray(answer) && [...answer].every(isFinding);
}

function isFinding(finding: unknown): boolean {
  if (typeof finding === 'string') return finding !== '';
  const { text, operations } = (finding ?? {}) as { readonly text?: unknown; readonly operations?: unknown };
  const isOperation = (operation?: Partial<Operation>) => typeof operation?.start === 'number';
  return typeof text === 'string' && text !== '' && Array.isArray(operations) && [...operations].every(isOperation);
}

function cut(text: string): string {
  const line = printable(text.replace(/\s+/g, ' '));
  return line.length > FINDING_LENGTH_MAX ? `${line.slice(0, FINDING_LENGTH_MAX)}…` : line;
}

parentPort?.postMessage(await work(workerData as OwnTask));
