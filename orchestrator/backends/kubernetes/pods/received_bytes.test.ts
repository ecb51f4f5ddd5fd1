import { Readable } from 'node:stream';
import { expect, test } from '@jest/globals';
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
    const steps = followPod({ api: { exec } as never, signal: ended.signal }, { pod });
    await until(() => steps.length === 2);
    ended.abort();
    expect([steps.map(({ rate }) => rate), asked]).toEqual([[300, 50], [from]]);
  },
);
