/** Prints the delays that `latency` gives between namespaces, beside those that were asked for. `docs/reference/network-faults.md` has the table. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { LINK_FILTER, obtainOwnProgram } from '../../../../../tools/programs/obtain.ts';
import { inOwn } from '../../../../programs/namespaces/own.ts';
import type { Measurement, Trial } from './delay_program.ts';

const slow = (delayMs: number, jitterMs: number) =>
  [{ kind: 'latency', target: 0, parameters: { delayMs, jitterMs } }] as const;
const udp = (count: number, everyMs: number) => ({ links: [[0, 1]], count, everyMs }) as const;

const TRIALS: Record<string, Trial> = {
  'no fault, UDP': { faults: [], datagrams: udp(2000, 1) },
  '5 ms, UDP': { faults: slow(5, 0), datagrams: udp(2000, 1) },
  '100 ± 20 ms, UDP, a packet every 50 ms': { faults: slow(100, 20), datagrams: udp(400, 50) },
  '100 ± 20 ms, UDP, a packet every 1 ms': { faults: slow(100, 20), datagrams: udp(15_000, 1) },
  '50 ± 10 ms, TCP, round trip': { faults: slow(50, 10), echoes: Array(200).fill(100) },
};

const filter = join((await obtainOwnProgram(LINK_FILTER, undefined, {})).folder, LINK_FILTER.name);
const program = [process.execPath, join(import.meta.dirname, 'delay_program.ts'), filter, JSON.stringify(TRIALS)];
const { words, environment } = inOwn(['network'], program);
const output = execFileSync(words[0]!, words.slice(1), { env: environment, encoding: 'utf8' });
for (const [name, { oneWayMs, roundTripMs }] of Object.entries(JSON.parse(output) as Record<string, Measurement>)) {
  const times = (oneWayMs['0>1'] ?? roundTripMs).toSorted((one, other) => one - other);
  const quantiles = [0.05, 0.5, 0.95].map((share) => times[Math.floor(share * times.length)]!.toFixed(1));
  process.stdout.write(`| ${name} | ${times.length} | ${quantiles.join(' | ')} |\n`);
}
