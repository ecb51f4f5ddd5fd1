/**
 * The processor time that the checkers of logs and queues take for 100,000 messages and for a million.
 * `node benchmarks/messages.ts`
 */
import { grouped } from '../basics/counted.ts';
import { checkLog } from '../checkers/messages/log.ts';
import { checkQueue } from '../checkers/messages/queue.ts';
import { append, take } from '../checkers/messages/testing/histories.ts';
import type { MessagesResult } from '../checkers/types/messages.ts';

const CLIENTS = 50;
const NODES = [0, 1, 2];

function measure(what: string, check: () => MessagesResult): void {
  const before = process.cpuUsage();
  const result = check();
  const { user, system } = process.cpuUsage(before);
  console.log(`${what}: ${((user + system) / 1e6).toFixed(2)} s; valid: ${result.valid}`);
}

for (const count of [100_000, 1_000_000]) {
  const messages = Array.from({ length: count }, (_, index) => `message-${index}`);
  const appends = messages.map((message, index) => append(message, index, { process: index % CLIENTS }));
  const takes = messages.map((message, index) => take(message, count + index, { process: index % CLIENTS }));
  const copies = NODES.map((node) => ({ node, name: 'q', messages }));
  measure(`log of ${grouped(count)}`, () => checkLog(appends, copies, {}));
  measure(`queue of ${grouped(count)}`, () => checkQueue(appends.concat(takes), { isDrained: true }));
}
