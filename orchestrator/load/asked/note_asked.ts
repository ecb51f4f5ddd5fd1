/** Records for each injection what the struck nodes were asked, from the history of the load. */
import type { Journal } from '../../context/journal.ts';
import { readNodeCalls } from '../../inputs/history/calls.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { neededReads } from './needed_reads.ts';
import { AskedTally } from './tally.ts';

/** Call it when all faults are healed. It records nothing for a load without a history, such as a plain k6 script. */
export async function noteAsked(journal: Journal): Promise<void> {
  const { record, directory } = journal;
  const tallies = record.faults.map((fault) => talliesOf(fault, record));
  const byNode = Map.groupBy(tallies.flat(), ({ node }) => node);
  if (byNode.size === 0) return;
  let knowsNodes = true;
  const hasHistory = await readNodeCalls(directory.path, record.scenario.load.workload !== undefined, (call) => {
    // A driver that routes by itself does not say which node it asked.
    if (call.node < 0 && call.outcome === 'answered') knowsNodes = false;
    for (const tally of byNode.get(call.node) ?? []) tally.add(call);
  });
  if (!hasHistory || !knowsNodes) return;
  const faults = record.faults.map((fault, place) => {
    const asked = tallies[place]!.map((tally) => tally.result());
    return asked.length === 0 ? fault : { ...fault, asked };
  });
  journal.update({ faults });
}

/** Returns a tally for each struck node that takes the load. A fault that is over at once has none. */
function talliesOf(fault: FaultRecord, record: RunRecord): AskedTally[] {
  const { injectedAt, healedAt = Number.POSITIVE_INFINITY, node, nodes, groups, kind } = fault;
  const { load, scenario } = record;
  if (injectedAt === undefined || load?.to === undefined || kind === 'operate') return [];
  // After its planned end a load only waits for its last answers.
  const { durationMs, closed } = scenario.load;
  const lastStartAt = closed === undefined && record.pauses === undefined ? load.from + durationMs : load.to;
  const span = { from: fault.inForceAt ?? injectedAt, to: Math.min(healedAt, load.to, lastStartAt) };
  if (span.to <= span.from) return [];
  const struck = new Set(groups?.flat() ?? nodes ?? (node === undefined ? [] : [node]));
  return [...struck]
    .filter((index) => index < record.nodes.length)
    .map((index) => new AskedTally(index, span, neededReads(record, fault, index, span)));
}
