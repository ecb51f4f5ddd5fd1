import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { freePorts } from '../../basics/testing/ports.ts';
import { until } from '../../basics/until.ts';
import { folderForEachTest } from '../../tools/testing/folders.ts';
import { LinesClient } from './driver.ts';

const folder = folderForEachTest();

test("a leader keeps what it has acknowledged when a second leader's older snapshot arrives", async () => {
  const [port] = await freePorts(1);
  const program = join(import.meta.dirname, 'node.ts');
  const node = spawn(process.execPath, ['--no-warnings', program, folder, '0', 'none', `127.0.0.1:${port}`]);
  const ended = once(node, 'exit');
  try {
    const client = await until(() => LinesClient.connect('127.0.0.1', port!).catch(() => undefined));
    client.on('error', () => undefined);
    await client.send('APPEND', 'log', 'first');
    await client.send('APPEND', 'log', 'second');
    await client.send('COPY', { changes: [['PUT', 'log', 'first', 0]], isSnapshot: true });
    expect(await client.send('LIST', 'log')).toEqual(['first', 'second']);
  } finally {
    node.kill();
    await ended;
  }
});
