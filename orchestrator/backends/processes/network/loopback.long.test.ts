import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from '@jest/globals';
import { inOwn } from '../../../programs/namespaces/own.ts';
import { describeWithNamespaces } from '../../../testing/namespaces.ts';
import type { LoopbackResult } from './testing/loopback_program.ts';

const PROGRAM = join(import.meta.dirname, 'testing/loopback_program.ts');
const NONE = { noEffect: expect.stringContaining('it affected no packets') };

describeWithNamespaces('packet loss on loopback', () => {
  let observed: LoopbackResult;

  beforeAll(async () => {
    const directory = mkdtempSync(join(tmpdir(), 'gameday-loss-'));
    const { words, environment } = inOwn(['network'], [process.execPath, PROGRAM, directory]);
    try {
      observed = JSON.parse((await promisify(execFile)(words[0]!, words.slice(1), { env: environment })).stdout);
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  }, 60_000);

  test('faults that overlap each count their own drops, and one heal leaves the others in force', () => {
    expect(observed.findings).toMatchObject({
      first: { effect: '7 packets were dropped' },
      beside: { effect: '3 packets were dropped' },
      outlasting: { effect: '4 packets were dropped' },
    });
  });

  test.each(['idle', 'behind', 'afterwards'])("the first one's drops are no evidence for the fault %s", (name) => {
    expect(observed.findings[name]).toEqual(NONE);
  });

  test('a shell that is ended takes its rule with it, and the heal says so', () => {
    expect(observed.findings.ended).toEqual({ error: expect.stringContaining('removed too early') });
  });

  test('after the heals no table is left, not even of a killed shell, and only the last packets have arrived', () => {
    expect(observed.tablesLeft).toBe('');
    expect(observed.arrived).toEqual([1, 1]);
  });
});
