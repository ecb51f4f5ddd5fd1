import { expect, test } from '@jest/globals';
import { PodNode } from './pod_node.ts';

const finishedAt = '2026-01-01T00:00:05Z';

function pod(uid: string, restartCount: number, terminated?: object) {
  const containerStatuses = [{ restartCount, lastState: { terminated } }];
  return { metadata: { uid }, spec: {}, status: { containerStatuses } } as never;
}

test.each([
  [
    'a crash is an exit',
    pod('first', 1, { exitCode: 2, reason: 'Error', message: 'Error: bad log', finishedAt }),
    { code: 2, how: 'exited with code 2', at: Date.parse(finishedAt), cause: expect.stringContaining('bad log') },
  ],
  [
    'a restart of the machine is no exit',
    pod('first', 1, { exitCode: 255, reason: 'Unknown', finishedAt }),
    'unexpectedly exited with code 255',
  ],
  ['a lost pod is no exit', pod('second', 0), expect.stringContaining('lost its pod')],
])('%s', async (_, later, end) => {
  const place = { index: 0, url: 'http://kv-0:80', ports: {} };
  const node = new PodNode({ index: 0, place, manifest: { ports: [] } } as never);
  node.saveLog = async () => {};
  expect(await node.watch()(pod('first', 0))).toBeUndefined();
  expect(await node.watch()(later)).toEqual(end);
});
