import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { done, edn } from '../../../checkers/jepsen/testing/judged.ts';
import { createTerminal } from '../cli/terminal.ts';
import { checkCommand } from './check.ts';
import type { CheckFlags } from './check_flags.ts';

const workingDirectory = temporaryFolder();

const VALID = edn(done('write', '1'), done('read', 'nil', '1'));
const INVALID = edn(done('write', '1'), done('read', 'nil', '2'));

function file(name: string, content: string | Buffer): string {
  writeFileSync(join(workingDirectory, name), content);
  return name;
}

async function check(files: string[], flags: Partial<CheckFlags> = {}) {
  const out = { stdout: '', stderr: '' };
  const stream = (name: keyof typeof out) => ({ write: (text: string) => (out[name] += text) });
  const terminal = createTerminal(stream('stdout'), stream('stderr'), {});
  const all = { model: 'register', timeLimit: 60, memoryLimit: 256, json: false, ...flags } as const;
  return { code: await checkCommand({ terminal, workingDirectory }, files, all), ...out };
}

describe('history check', () => {
  it('answers for each file, and exits with the worst', async () => {
    const [valid, invalid, empty] = [file('valid', VALID), file('invalid', INVALID), file('empty', '[]')];
    expect(await check([valid])).toEqual({ code: 0, stdout: 'valid: valid (register, 2 operations)\n', stderr: '' });
    expect((await check([valid, empty])).code).toBe(3);
    expect(await check([empty, 'none'])).toMatchObject({
      code: 2,
      stderr: 'none: not checked\n  there is no such file\n',
    });
    const { code, stdout } = await check([valid, invalid, empty, 'none']);
    expect(code).toBe(1);
    expect(stdout).toContain(
      'invalid: not valid (register, 2 operations)\n  process 0 (lines 3–4) read 2, which nobody wrote',
    );
    expect(stdout).toContain('4 histories: 1 valid, 1 not valid, 1 unknown, 1 not checked');
  });

  it('prints one document with --json', async () => {
    const { stdout } = await check([file('invalid', INVALID), 'none'], { json: true });
    expect(JSON.parse(stdout)).toMatchObject({
      exitCode: 1,
      histories: [
        { file: 'invalid', valid: false, model: 'register', findings: [{ type: 'not-linearizable', lines: [3, 4] }] },
        { file: 'none', valid: null, reason: 'there is no such file' },
      ],
    });
  });

  it.each([
    ['gzip', gzipSync(INVALID)],
    ['a byte order mark and CRLF', `\ufeff${INVALID.replaceAll('\n', '\r\n')}`],
    ['CR', INVALID.replaceAll('\n', '\r')],
    ['UTF-16', Buffer.from(`\ufeff${INVALID}`, 'utf16le')],
  ])('reads %s', async (_, content) => {
    expect((await check([file('encoded', content)])).stdout).toContain('(lines 3–4) read 2');
  });

  it("finds the history in a folder of Jepsen's store", async () => {
    mkdirSync(join(workingDirectory, 'latest'));
    expect((await check(['latest'])).stderr).toContain('the folder has no history.edn');
    file('latest/history.edn', VALID);
    expect((await check(['latest'])).code).toBe(0);
  });

  it.each([
    [3, 'the compressed file is cut off', gzipSync(VALID).subarray(0, -4)],
    [3, 'larger than 16 MB: raise --memory-limit', gzipSync(Buffer.alloc(17 << 20, ' '), { level: 1 })],
    [2, 'the file is not text', Buffer.from('JEPSEN\0\0\0\x01')],
  ])('exits with %d and says: %s', async (code, text, content) => {
    const result = await check([file('bad', content)], { memoryLimit: 16 });
    expect(result.code).toBe(code);
    expect(result.stdout + result.stderr).toContain(text);
  });
});
