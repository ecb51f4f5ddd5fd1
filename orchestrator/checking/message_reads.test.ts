/** The final reads of logs and queues, judged by their checkers. */
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import type { Claims } from '../../api/claims.ts';
import { historyOf } from '../../checkers/history/history.ts';
import type { HistoryInput, Operation } from '../../checkers/index.ts';
import { append, take } from '../../checkers/messages/testing/histories.ts';
import { CHECKERS } from '../inputs/checkers/list.ts';
import { BridgeCallError } from '../programs/bridge_api.ts';
import { readLogsAt } from './log_reads.ts';
import type { MessageNodes } from './message_nodes.ts';
import { drainQueuesAt } from './queue_reads.ts';

const WAIT_MS = 30_000;
const abc = [append('a', 0), append('b', 10), append('c', 20)];

/** The time of the readers. Each round lets 2 s pass. */
let now = 0;
/** Why the nodes need not converge. */
let excuse: string | undefined;
beforeEach(() => {
  excuse = undefined;
  now = 0;
  jest.spyOn(performance, 'now').mockImplementation(() => now);
});
afterEach(() => {
  jest.restoreAllMocks();
});

const unused = () => Promise.reject(new Error('not expected'));
const nodesWith = (methods: Partial<MessageNodes>): MessageNodes => ({
  running: [0, 1],
  serving: async () => [0],
  append: unused,
  take: unused,
  readLog: unused,
  ...methods,
});

/** What each checker finds, or why it has no result. Those that pass are left out. */
async function judge(model: 'log' | 'queue', nodes: MessageNodes, load: Operation[] = abc, claims: Claims = {}) {
  const { signal } = new AbortController();
  const read = model === 'log' ? readLogsAt : drainQueuesAt;
  const { convergesWithinSeconds: seconds } = claims;
  const stuckAfterMs = typeof seconds === 'number' ? seconds * 1000 : WAIT_MS;
  const terms = { stuckAfterMs, leaders: async () => [0], excuse: () => excuse };
  const { operations } = await read(nodes, { history: historyOf(load), claims, terms, signal }, 0);
  const input: HistoryInput = { model, claims, history: historyOf([...load, ...operations]), finalStates: [], signal };
  const said: Record<string, string> = {};
  for (const checker of CHECKERS) {
    if (checker.input === 'nodes' || !checker.models?.includes(model)) continue;
    const result = await checker.check(input);
    const text =
      checker.finding(result)?.text ?? checker.tally(result).undecided ?? checker.whyVacuous!(input)?.problem;
    if (text !== undefined) said[checker.alert] = text;
  }
  return said;
}

/** @param copy a node's messages, given the markers that were appended */
function logs(copy: (node: number, markers: readonly string[]) => readonly string[]): MessageNodes {
  const markers: string[] = [];
  return nodesWith({
    append: async (_node, _name, message) => markers.push(message),
    async readLog(node) {
      now += 1000;
      return [...copy(node, markers)];
    },
  });
}

function unreadable(): never {
  throw new Error('no such file');
}

test('equal and complete logs are read once', async () => {
  const nodes = logs(() => [...'abc']);
  expect([await judge('log', nodes), now]).toEqual([{}, 2000]);
});

test('a node that is behind is waited for, as long as it catches up', async () => {
  const slow = logs((node, markers) => [...'abc', ...markers].slice(0, node === 0 ? undefined : now / 20_000));
  expect(await judge('log', slow)).toEqual({});
  expect(now).toBeGreaterThan(2 * WAIT_MS);
});

test('a node that stays behind disagrees', async () => {
  const stuck = logs((node, markers) => (node === 0 ? [...'abc', ...markers] : [...'ab']));
  expect(await judge('log', stuck)).toEqual({ LogsDisagree: 'the nodes disagree on 1 log' });
  expect(now).toBeGreaterThan(WAIT_MS);
});

test('a node may stay behind under a lasting fault, or if the manifest says so', async () => {
  const stuck = () => logs((node, markers) => (node === 0 ? [...'abc', ...markers] : []));
  expect(await judge('log', stuck(), abc, { convergesWithinSeconds: 'never' })).toEqual({
    LogsDisagree: 'the nodes are not claimed to converge',
  });
  excuse = 'the fault slow is never healed';
  await expect(judge('log', stuck())).rejects.toThrow(`the log "q" differs between the nodes, but ${excuse}`);
});

test('a machine that stands still does not use up the wait', async () => {
  let polls = 0;
  const frozen = logs((node, markers) => {
    now += WAIT_MS;
    return node === 0 || ++polls > 5 ? [...'abc', ...markers] : [];
  });
  expect(await judge('log', frozen)).toEqual({});
});

test('nothing is lost while all nodes are behind', async () => {
  const late = logs((_, markers) => (now < 20_000 ? [...'a'] : [...'abc', ...markers]));
  expect(await judge('log', late)).toEqual({});
});

test.each([true, false])('with ordered = %s, the marker ends the wait for a lost message or not', async (ordered) => {
  const nodes = logs((_, markers) => [...'ac', ...markers]);
  const { MessageLost } = await judge('log', nodes, abc, { ordered });
  expect([MessageLost, now < WAIT_MS]).toEqual(['1 of 3 acknowledged messages is lost', ordered]);
});

test('a log that takes no marker is not judged', async () => {
  const nodes = { ...logs(() => [...'a']), append: () => Promise.reject(new Error('no leader')) };
  await expect(judge('log', nodes)).rejects.toThrow(
    'the log "q" is missing messages, but accepts no new messages, so the system has not recovered (node 0: no leader)',
  );
});

test('a node that cannot be read leaves the agreement open, and a loss too', async () => {
  const complete = logs((node, markers) => (node === 0 ? [...'abc', ...markers] : unreadable()));
  expect(await judge('log', complete)).toEqual({ LogsDisagree: 'node 1 runs, but its logs could not be read' });
  const behind = logs((node) => (node === 0 ? [...'a'] : unreadable()));
  await expect(judge('log', behind)).rejects.toThrow('node 1 could not be read (no such file)');
});

test('copies that never stand still are not judged', async () => {
  const restless = logs(() => [String(now)]);
  await expect(judge('log', restless)).rejects.toThrow('the copies of the log "q" keep changing');
});

function queue(next: () => string | undefined): MessageNodes {
  return nodesWith({
    async serving() {
      now += 2000;
      return [0];
    },
    take: async () => next() ?? null,
  });
}

function holding(letters: Iterable<string>): MessageNodes {
  const messages = [...letters];
  return queue(() => messages.shift());
}

test('a queue with all its messages is drained in one round', async () => {
  expect([await judge('queue', holding('abc')), now]).toEqual([{}, 2000]);
});

test('the drain waits for a message that is held back, and then calls it lost', async () => {
  const messages = [...'abc'];
  const late = queue(() => (messages.length > 1 || now > 20_000 ? messages.shift() : undefined));
  expect(await judge('queue', late)).toEqual({});
  expect(await judge('queue', holding('ac'))).toEqual({ MessageLost: '1 of 3 acknowledged messages is lost' });
});

test('replicas that converge sooner do not shorten the wait for a message', async () => {
  const messages = [...'abc'];
  const late = queue(() => (messages.length > 1 || now > 20_000 ? messages.shift() : undefined));
  expect(await judge('queue', late, abc, { convergesWithinSeconds: 2 })).toEqual({});
});

test('the time in which a queue does not answer is no part of the wait for its messages', async () => {
  const messages = [...'abc'];
  const recovering = queue(() => {
    if (now < WAIT_MS) throw new BridgeCallError('no connection', false);
    return now > WAIT_MS + 10_000 ? messages.shift() : undefined;
  });
  expect(await judge('queue', recovering)).toEqual({});
});

test('a queue that cannot be drained has lost nothing', async () => {
  const refusing = queue(() => {
    throw new BridgeCallError('no connection', false);
  });
  expect((await judge('queue', refusing)).MessageLost).toBe(
    'the queue "q" was not drained, so 3 messages may be lost or still in it',
  );
});

test('the drain of a queue that never gets empty ends', async () => {
  const endless = queue(() => 'a');
  expect((await judge('queue', endless)).MessageUnexpected).toBe('1 message is duplicated');
});

test('takes with an unknown outcome may explain a few messages, but not many', async () => {
  const messages = Array.from({ length: 20 }, (_, index) => String(index));
  const load = [take(null, 0), take(null, 1), ...messages.map((message, index) => append(message, 10 * index + 5))];
  expect(await judge('queue', holding(messages.slice(1)), load)).toEqual({});
  expect((await judge('queue', holding(messages.slice(2)), load)).MessageLost).toMatch(
    /^2 missing messages may have gone to takes with an unknown outcome, or be lost; a pass allows that for at most 5 %/,
  );
});
