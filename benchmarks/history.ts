/** Time and memory of the checkers' stage for a history of a given length: `node benchmarks/history.ts 1000000 [counter]`. */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createMetrics } from '../basics/metrics.ts';
import { createCheckerMetrics } from '../orchestrator/checking/metrics.ts';
import { runCheckers } from '../orchestrator/checking/stage.ts';
import { historyFile } from '../orchestrator/model/segment.ts';

const COUNTERS = 100;
/** Four operations at a time on one key, about as in the scripts `steady.ts`. Each such round makes a new entry, or adds 2 to a counter. */
const LOADS = {
  register: {
    steps: ['create', 'read', 'update', 'read'],
    keyOf: (round: number) => String(round).padStart(36, '0'),
    written: (round: number, step: number) => `${round}#${step >> 1}`.padStart(50, '0'),
  },
  counter: {
    steps: ['add', 'add', 'read', 'read'],
    keyOf: (round: number) => `counter-${round % COUNTERS}`,
    written: (round: number, step: number) => String(step < 2 ? 1 : 2 * Math.floor(round / COUNTERS + 1)),
  },
};
const ROUNDS_AT_ONCE = 1000;

const model = process.argv[3] === 'counter' ? 'counter' : 'register';
const { steps, keyOf, written } = LOADS[model];
const rounds = Math.ceil(Number(process.argv[2] ?? 1e6) / steps.length / ROUNDS_AT_ONCE) * ROUNDS_AT_ONCE;

function writeHistory(directory: string): void {
  const file = join(directory, historyFile(0));
  mkdirSync(join(file, '..'));
  let text = '{"header":{"version":1}}\n';
  for (let round = 0; round < rounds; round += 1) {
    for (const [step, operation] of steps.entries()) {
      const start = 3 * (round * steps.length + step);
      text += `${JSON.stringify({ process: 1, operation, key: keyOf(round), value: written(round, step), start, end: start + 1, outcome: 'ok', node: 0 })}\n`;
    }
    if ((round + 1) % ROUNDS_AT_ONCE > 0) continue;
    appendFileSync(file, text);
    text = '';
  }
  const all = { count: rounds * steps.length };
  const metrics = {
    iterations_begun: all,
    iterations_ended: all,
    operations_succeeded: all,
    history_lines: { count: all.count + 1 },
  };
  writeFileSync(join(directory, 'summary.json'), JSON.stringify({ metrics }));
}

async function* readAll() {
  for (let round = 0; round < rounds; round += 1) yield { key: keyOf(round), value: written(round, steps.length - 1) };
}

const runDirectory = mkdtempSync(join(tmpdir(), 'gameday-history-'));
try {
  writeHistory(runDirectory);
  const start = performance.now();
  const cpu = process.cpuUsage();
  const { linearizability, reads, durability, problems } = await runCheckers({
    runDirectory,
    runId: 'bench',
    historyFiles: [historyFile(0)],
    summaryFiles: ['summary.json'],
    clockSteps: [],
    ranBefore: false,
    checkers: { model, readAll },
    nodes: [{ index: 0, url: '', isReady: async () => true }],
    metrics: createCheckerMetrics(createMetrics({ info: { system: '', node: '', version: '' }, runtime: false }), []),
    signal: new AbortController().signal,
    onProgress: () => {},
  });
  if (!(linearizability?.linearizable ?? reads?.possible) || !durability?.durable)
    throw new Error(JSON.stringify(problems));
  const seconds = (performance.now() - start) / 1000;
  const cpuSeconds = process.cpuUsage(cpu).user / 1e6;
  const bytes = process.resourceUsage().maxRSS * 1024;
  process.stdout.write(`${JSON.stringify({ operations: rounds * steps.length, seconds, cpuSeconds, bytes })}\n`);
} finally {
  rmSync(runDirectory, { recursive: true });
}
