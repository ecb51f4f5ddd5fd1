/** When promtool is asked again. A script stands in for it and counts its calls. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { KeptResults } from '../../files/kept_results.ts';
import { readRuleFile } from './file.ts';
import { refusedByPrometheus } from './promtool.ts';

const TEXT = 'groups: [{ name: g, rules: [{ alert: A, expr: up }] }]';

let folder: string;
const path = (name: string) => join(folder, name);
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'gameday-promtool-'));
  writeFileSync(path('a.yml'), TEXT);
});
afterEach(() => rmSync(folder, { recursive: true }));

function install(ending = ''): void {
  writeFileSync(path('promtool'), `#!/bin/sh\necho >> ${path('calls')}\necho SUCCESS\n${ending}`, { mode: 0o755 });
}

async function calls({ text = TEXT, version = '3.0.0' } = {}): Promise<number> {
  writeFileSync(path('calls'), '');
  const file = readRuleFile({ name: 'a.yml', text, path: path('a.yml') });
  await refusedByPrometheus({ path: path('promtool'), version }, [file], new KeptResults(path('kept')));
  return readFileSync(path('calls')).length;
}

test('accepted rules are checked again after a change of their bytes, their content or promtool', async () => {
  install();
  expect([await calls(), await calls()]).toEqual([2, 0]);
  writeFileSync(path('a.yml'), TEXT, 'utf16le');
  expect(await calls()).toBe(1);
  expect([await calls({ text: TEXT.replace('expr: up', 'expr: down') }), await calls()]).toEqual([1, 1]);
  install('# another build');
  expect([await calls(), await calls({ version: '3.0.1' })]).toEqual([2, 2]);
});

test.each(['exit 1', 'kill -9 $$'])('the answer of a promtool that ends with `%s` is not kept', async (ending) => {
  install(ending);
  expect([await calls(), await calls()]).toEqual([2, 2]);
});

test('the answer about a file that changed meanwhile is not kept', async () => {
  install(`[ -n "$4" ] && echo >> "$4"; true`);
  await calls();
  writeFileSync(path('a.yml'), TEXT);
  expect(await calls()).toBe(1);
});
