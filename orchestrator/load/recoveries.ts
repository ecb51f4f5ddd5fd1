/** Computes from the record of the load whether and when the clients came back, for a run and for `recheck`. */
import { type RequestSource, readRequests } from '../inputs/requests/file.ts';
import type { RecoveryWait } from '../model/clients.ts';
import { sendingEnd } from '../model/early_end.ts';
import { type FaultRecord, injectionName, type RunRecord } from '../model/record.ts';
import type { Batch } from '../model/requests/batch.ts';
import { experienceOf } from '../model/requests/experience.ts';
import { withRecoveries } from '../model/requests/recovered.ts';
import { TallyCollector } from '../model/requests/tallies.ts';

/** Returns the healed faults with their recoveries, and the other fields of the run's record that go with them. */
export async function readRecoveries(source: RequestSource, wait: RecoveryWait) {
  const { record } = source;
  const { endsAtRecovery } = record.scenario.load;
  // k6 may wait much longer than the load lasts for requests that hang.
  const until = Math.min(wait.loadedUntil, sendingEnd(record));
  const collector = new TallyCollector(record, until);
  const kept: Batch[] = [];
  let batches = 0;
  await readRequests(source, (batch) => {
    if (batches === wait.batches) return;
    batches += 1;
    if (!endsAtRecovery) collector.add(batch);
    else if (batches > wait.earlierBatches) kept.push(batch);
  });
  const seen = endsAtRecovery ? experienceOf(kept, record, wait.loadedUntil) : undefined;
  const tallies = endsAtRecovery ? seen?.tallies : collector.result();
  const healed = tallies === undefined ? [] : withRecoveries(record, tallies, until, wait.unready);
  return { healed, clients: seen?.clients, recoveryWait: { ...wait, batches } };
}

/** A run keeps its stored recoveries if the record of its load is missing or has lost rows, which would look like an outage. */
export async function recheckRecoveries(source: RequestSource): Promise<RunRecord> {
  const stored = source.record;
  if (stored.recoveryWait === undefined) return stored;
  const record = { ...stored, faults: stored.faults.map(withoutRecovery) };
  const { healed, clients, recoveryWait } = await readRecoveries({ ...source, record }, stored.recoveryWait);
  if (recoveryWait.batches < stored.recoveryWait.batches) return stored;
  const byName = new Map(healed.map((fault) => [injectionName(fault), fault]));
  return { ...record, clients, faults: record.faults.map((fault) => byName.get(injectionName(fault)) ?? fault) };
}

function withoutRecovery(fault: FaultRecord): FaultRecord {
  const recoveredAt = fault.nodesReadyAt ?? fault.recoveredAt;
  return { ...fault, recoveredAt, clientsServedAt: undefined, nodesReadyAt: undefined, notBack: undefined };
}
