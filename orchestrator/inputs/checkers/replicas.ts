/** Explains the results of the two checkers that ask the running nodes. `checking/replicas/` obtains those results. */
import { ENTRY_MODELS } from '../../../api/checkers.ts';
import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import type { Dated, Explainer } from '../../../checkers/index.ts';
import type { ConvergenceResult, DifferingWrites, StateComparison } from '../../model/checkers.ts';

/** A checker that asks the running nodes. It cannot be repeated after the run. */
export interface NodesChecker<R = unknown> extends Explainer<R> {
  readonly input: 'nodes';
}

const RESULTS = { equal: 'pass', different: 'fail', 'not comparable': 'inconclusive' } as const;

export const states: NodesChecker<StateComparison> = {
  name: 'states',
  title: 'Equal states',
  models: ['register', 'replicated', 'counter', 'ledger'],
  input: 'nodes',
  summary: ({ result, reason }) => ({ result: RESULTS[result], line: reason }),
  finding: ({ result, reason, writes }) =>
    result === 'different' ? { text: `after the load, ${reason}`, count: 1, dated: writes && datesOf(writes) } : null,
};

export const convergence: NodesChecker<ConvergenceResult> = {
  name: 'convergence',
  title: 'Convergence',
  // The copies of logs have a checker of their own.
  models: [...ENTRY_MODELS, 'list-append', 'queue', 'bank'],
  input: 'nodes',
  summary: ({ converged, reason }) => ({ result: converged ? 'pass' : 'fail', line: reason }),
  finding: ({ converged, odd, reason, writes }) =>
    converged ? null : { text: `after the load, ${reason}`, count: odd.length, dated: writes && datesOf(writes) },
  examples: ({ differences, differentEntries }) => ({
    title: 'Entries in which the replicas differ',
    items: differences,
    total: differentEntries,
  }),
};

function datesOf({ count, lacking, isLowerBound, occurrences }: DifferingWrites): Dated {
  const writes = `${isLowerBound ? 'at least ' : ''}${counted(count, 'write')}`;
  if (lacking.length === 0) return { occurrences, verb: 'sent', subject: `the nodes disagree on ${writes}` };
  const who =
    lacking.length === 1 ? `node ${lacking[0]} is missing` : `nodes ${listText(lacking.map(String))} are missing`;
  return { occurrences, verb: 'acknowledged', subject: `${who} ${writes}` };
}
