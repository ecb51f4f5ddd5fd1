import { Readable } from 'node:stream';
import { expect, jest, test } from '@jest/globals';
import { until } from '../../../../basics/until.ts';
import { object } from '../testing/chart.ts';
import { followPod } from './received_bytes.ts';

const line = (seconds: number, bytes: number) =>
  `${seconds} 7.5 Inter-| Receive | Transmit face |bytes packets lo: 900 9 0 0 eth0: ${bytes} 3 0 0\n`;

test.each([
  [[], 'api'],
  [[{ name: 'gameday' }], 'gameday'],
])(
  "the rates come from the pod's own clock and counter, with the sidecars %j from %s",
  async (initContainers, from) => {
    const pod = object('Pod', 'api-0', { spec: { initContainers, containers: [{ name: 'api' }] } });
    const asked: string[] = [];
    const exec = async (_: string, container: string) => {
      asked.push(container);
      return { stdout: Readable.from([line(10, 100), line(11, 400), line(13, 500)]) };
    };
    const ended = new AbortController();
    const steps = followPod({ api: { exec } as never, signal: ended.signal }, { pod }, jest.fn());
    await until(() => steps.length === 2);
    ended.abort();
    expect([steps.map(({ rate }) => rate), asked]).toEqual([[300, 50], [from]]);
  },
);

async function followFailing(failures: number) {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate'] });
  const pod = object('Pod', 'api-0', { spec: { containers: [{ name: 'api' }] } });
  let left = failures;
  const exec = async () => {
    if (left-- > 0) throw new Error('403 Forbidden');
    return { stdout: Readable.from([line(10, 100), line(11, 400)]) };
  };
  const [ended, warn] = [new AbortController(), jest.fn()];
  const steps = followPod({ api: { exec } as never, signal: ended.signal }, { pod }, warn);
  await jest.advanceTimersByTimeAsync(60_000);
  ended.abort();
  jest.useRealTimers();
  return { steps, warnings: warn.mock.calls.flat() };
}

test('a reading that fails at first is tried again', async () => {
  const { steps, warnings } = await followFailing(1);
  expect([steps[0]?.rate, warnings]).toEqual([300, []]);
});

test('a reading that keeps failing ends with its error', async () => {
  expect(await followFailing(100)).toEqual({ steps: [], warnings: [expect.stringMatching(/api-0.*403 Forbidden/)] });
});
