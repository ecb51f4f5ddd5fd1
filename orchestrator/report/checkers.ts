/** The checkers' results in one line each, for page and Markdown. */
import { counted } from '../../kit/counted.ts';
import { lostText } from '../model/checkers.ts';
import type { RunRecord } from '../model/record.ts';
import type { Result } from '../model/verdict.ts';
import { formatSeconds } from './format.ts';

type Checkers = NonNullable<RunRecord['checkers']>;

export interface CheckerRow {
  readonly name: string;
  readonly result: Result;
  /** One sentence. */
  readonly text: string;
}

/** Load scripts begin what they write with the id of the run. It is the same everywhere, and hides where two values differ. */
export function withShortValues(checkers: Checkers, runId: string): Checkers {
  return JSON.parse(JSON.stringify(checkers).replaceAll(runId, '…')) as Checkers;
}

/** One row a checker. A checker without a result has proved nothing: inconclusive, with the reason. */
export function checkerRows({ model, linearizability, reads, durability, states, problems }: Checkers): CheckerRow[] {
  const noResult = (checker: keyof typeof problems) => ({
    result: 'inconclusive' as const,
    text: problems[checker] ?? 'not run',
  });
  const linearizabilityRow = (): CheckerRow => ({
    name: 'Linearizability',
    ...(linearizability === null
      ? noResult('linearizability')
      : {
          result: resultOf(linearizability.linearizable),
          text:
            linearizability.reason ??
            `${linearizability.operations} operations on ${counted(linearizability.keys, 'entry', 'entries')}, ${linearizability.violatingKeys} not linearizable; took ${formatSeconds(linearizability.seconds)}`,
        }),
  });
  const readsRow = (): CheckerRow => ({
    name: 'Possible reads',
    ...(reads == null
      ? noResult('reads')
      : {
          result: resultOf(reads.possible),
          text:
            reads.reason ??
            `${reads.reads} reads of ${counted(reads.keys, 'entry', 'entries')}, ${reads.impossibleReads} impossible; took ${formatSeconds(reads.seconds)}`,
        }),
  });
  return [
    ...(model === 'ledger' ? [] : [reads === undefined ? linearizabilityRow() : readsRow()]),
    {
      name: 'Durability',
      ...(durability === null
        ? noResult('durability')
        : {
            result: resultOf(durability.durable),
            text:
              durability.reason ??
              `${durability.writes} acknowledged writes on ${counted(durability.keys, 'entry', 'entries')}, ${lostText(durability.lostWrites)} lost; took ${formatSeconds(durability.seconds)}`,
          }),
    },
    {
      name: 'Equal states',
      ...(states === null
        ? noResult('states')
        : {
            result: states.result === 'not comparable' ? 'inconclusive' : resultOf(states.result === 'equal'),
            text: states.reason,
          }),
    },
  ];
}

function resultOf(holds: boolean | 'unknown'): Result {
  return holds === 'unknown' ? 'inconclusive' : holds ? 'pass' : 'fail';
}
