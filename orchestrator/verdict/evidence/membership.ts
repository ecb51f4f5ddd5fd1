/** Evidence that the members changed under load, and that the data of each new node were looked at. */
import type { FaultRecord, Finding, RunRecord } from '../../model/index.ts';
import { changesMembers, injectionName, lostNodes, unfinishedChanges } from '../../model/index.ts';
import { missing, shown } from './inputs.ts';

export function membershipFindings(record: RunRecord): Finding[] {
  const changes = record.faults.filter(changesMembers);
  const done = changes.filter(({ healedAt }) => healedAt !== undefined);
  const lost = lostNodes(record.faults);
  const joined = new Set(done.flatMap(({ kind, node }) => (kind === 'remove' ? [] : (node ?? []))));
  const present = record.nodes.filter(({ index, isOutside }) => joined.has(index) && !isOutside && !lost.has(index));
  return [
    ...halfDone(changes, record),
    ...afterLoad(done, record),
    ...present.flatMap(({ index }) => comparison(index, record)),
  ];
}

/** With `judge: safety` one injection of several may miss, but none may leave the cluster between two configurations. */
function halfDone(changes: readonly FaultRecord[], { scenario }: RunRecord): Finding[] {
  if (scenario.judge !== 'safety') return [];
  return unfinishedChanges(changes)
    .filter(({ injection = 1 }) => injection > 1)
    .map((fault) => missing(`fault "${injectionName(fault)}" (${fault.kind} ${fault.target}): ${fault.error}`));
}

/** Of a fault that repeats, it is enough that one change was complete while the load ran. */
function afterLoad(done: readonly FaultRecord[], { load }: RunRecord): Finding[] {
  const firsts = done.filter((fault) => done.find(({ name }) => name === fault.name) === fault);
  return firsts
    .filter(({ healedAt }) => healedAt! > (load?.to ?? healedAt!))
    .map(({ name }) =>
      missing(`the change "${name}" was complete only after the load had ended: make the load longer`),
    );
}

function comparison(node: number, { checkers }: RunRecord): Finding[] {
  // The final reads of logs need the copy of every node.
  if (checkers?.model === 'log') return [];
  const subject = `the data of the new node ${node}`;
  if (checkers === undefined) return [shown(`${subject} were not read, like those of all nodes`)];
  const { convergence, states, problems, claims, model } = checkers;
  const compared = [...(convergence?.nodes ?? []), ...(states?.states.map((state) => state.node) ?? [])];
  if (compared.includes(node)) return [shown(`${subject} were compared with those of the others`)];
  const why = problems.convergence ?? convergence?.reason ?? 'no checker compares the nodes';
  const isNeverCompared = claims?.convergesWithinSeconds === 'never' || (model === 'queue' && compared.length === 0);
  return [(isNeverCompared ? shown : missing)(`${subject} were not compared with those of the others: ${why}`)];
}
