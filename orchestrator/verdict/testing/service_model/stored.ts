/** Stores the run of a case as a real run stores it, and judges it from there. Its one alert is silent. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Recorder } from '../../../load/recorder.ts';
import { readRecoveries } from '../../../load/recoveries.ts';
import { planExecutor } from '../../../programs/k6/own_load.ts';
import { parseLoadSummary } from '../../../programs/k6/summary.ts';
import { concludeRun } from '../../conclusion.ts';
import { crossedThresholds } from '../../thresholds.ts';
import { readTraffic } from '../../traffic.ts';
import { inputOf } from '../evidence.ts';
import { type Case, executorOf } from './cases.ts';
import { PlayedLoad } from './k6.ts';

/** A killed process is ready this long after its heal. */
const READY_MS = 200;

export async function judgeCase(given: Case, folder: string) {
  const { runDirectory, ...judged } = await storeCase(given, folder);
  rmSync(runDirectory, { recursive: true });
  return judged;
}

/** Keeps the run's folder, from which a report can be made. */
export async function storeCase(given: Case, folder: string) {
  const { fault, durationMs, seed } = given;
  // The recorder reads what was pushed up to the present, and the phase of the second follows from the seed.
  const from = 8000 * Math.floor(Date.now() / 8000) - 200_000 + ((seed * 7919) % 1000);
  const executor = planExecutor('default', executorOf(given), durationMs);
  const played = new PlayedLoad(given, executor.levels, from);
  const to = from + Math.round(played.endMs);
  const times = fault && {
    injectedAt: from + fault.from,
    healedAt: from + fault.to,
    recoveredAt: from + fault.to + READY_MS,
  };
  const input = inputOf({
    load: { from, to },
    faults: times ? [{ name: 'dies', kind: 'kill', target: 'db', ...times }] : [],
    scenario: { load: { durationMs, own: { executors: [executor] } } },
    record: { startedAt: from },
  });
  const runDirectory = mkdtempSync(join(folder, 'run-'));
  const { series, summary: text } = played;
  const api = {
    samples: async (selector: string) => (selector.startsWith('{') ? series : []),
    queryRange: async () => [],
  };
  await new Recorder(runDirectory, input.record, api).record(() => {});
  const wait = {
    loadedUntil: to,
    batches: Number.POSITIVE_INFINITY,
    earlierBatches: 0,
    unready: { at: to, members: [] },
  };
  const { healed, ...found } = await readRecoveries({ record: input.record, runDirectory }, wait);
  const record = { ...input.record, ...found, faults: healed };
  const summary = parseLoadSummary(text)!;
  const traffic = await readTraffic({ record, runDirectory }, summary);
  writeFileSync(join(runDirectory, 'k6-summary.json'), text);
  const load = { ...input.load!, summary, traffic, crossed: crossedThresholds(text) };
  return {
    runDirectory,
    record,
    summary,
    timeline: traffic.timeline!,
    verdict: concludeRun({ ...input, record, load }),
  };
}
