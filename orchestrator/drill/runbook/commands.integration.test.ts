import { getEventListeners } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { runbookVariables } from '../../model/runbook_variables.ts';
import { readProcess } from '../../programs/process/process_table.ts';
import { ProcessRegistry } from '../../programs/process/registry.ts';
import { type CommandsOptions, runCommands } from './commands.ts';

const directory = temporaryFolder();
const transcript = join(directory, 'transcript');
const registry = new ProcessRegistry({ file: join(directory, 'processes.json'), runId: 'a', runDirectory: directory });
const nodes = [0, 1].map((index) => ({ index, url: `http://127.0.0.1:1${index}`, ports: { metrics: 20 + index } }));
const labelled = (labels: Record<string, string>) => ({
  variables: runbookVariables({ home: directory, nodes }, labels),
});

async function run(text: string, shows: string[] = [], options: Partial<CommandsOptions> = {}) {
  const defaults = { transcript, registry, signal: new AbortController().signal, whyTooLate: () => undefined };
  const [step] = await runCommands([{ text, shows }], { ...defaults, ...labelled({ node: '1' }), ...options });
  return step!.reason === undefined ? step!.result : `${step!.result}: ${step!.reason}`;
}

const lastLine = () => readFileSync(transcript, 'utf8').trimEnd().split('\n').at(-1)!;

test('a command gets the address of the alerting node, by its number or by the port of its metrics', async () => {
  const command = `echo "$NODE $NODE_URL of \${#NODE_URLS[@]}"`;
  expect(await run(command, ['$NODE http://127.0.0.1:11 of 2'])).toBe('pass');
  expect(await run(command, ['0 http://127.0.0.1:10 of 2'], labelled({ instance: '127.0.0.1:20' }))).toBe('pass');
});

test('other output, an exit code and a missing program fail, and say what happened', async () => {
  expect(await run('echo full 0', ['full 1'])).toBe('fail: should show `full 1`, but printed `full 0`');
  expect(await run('echo a; exit 7', ['a'])).toBe('fail: exited with 7, and printed `a`');
  expect(await run('stress_node_of_nobody')).toMatch(/^fail: exited with 127, .*command not found/);
});

test('a pipeline hides a failure as it does in a terminal', async () => {
  expect(await run('false | cat || echo "no answer"', ['no answer'])).toMatch(/^fail: .* printed nothing$/);
});

test('but it hides neither a missing program nor an unset variable', async () => {
  expect(await run('stress_node_of_nobody | cat', ['...'])).toMatch(/^fail: ran only partly: .*command not found/);
  expect(await run('echo "$NODE_ULR" | cat')).toMatch(/^fail: ran only partly: .*NODE_ULR: unbound variable/);
});

test('a command that has ended no longer listens for the interruption', async () => {
  const { signal } = new AbortController();
  expect(await run('true', [], { signal })).toBe('pass');
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});

test('a command about the node is not run with an empty address if the alert names none', async () => {
  expect(await run('echo "$NODE_URL/status"', [], labelled({}))).toMatch(/^fail: .*NODE_URL: unbound variable/);
});

test('a command that needs what the backend lacks is not run', async () => {
  expect(await run('tail "$NODE_LOG"')).toBe('not run: this cluster has no $NODE_LOG');
});

test('a label stays text', async () => {
  const value = `'; echo $(echo run) "`;
  expect(await run('echo "$LABEL_name"', [value], labelled({ name: value }))).toBe('pass');
});

test('a mistake after the end of the fault proves nothing', async () => {
  const whyTooLate = () => 'the fault is over';
  expect(await run('echo a', ['b'], { whyTooLate })).toMatch(/^inconclusive: should show .*\. But the fault is over$/);
});

test('a command is ended when its time is over, or the drill is interrupted', async () => {
  expect(await run('sleep 600', [], { timeoutMs: 100 })).toBe('fail: timed out after 0.1 s, and printed nothing');
  expect(await run('sleep 600', [], { signal: AbortSignal.timeout(100) })).toBe('not run: the drill was interrupted');
  expect(registry.processes).toEqual([]);
});

test('neither a process nor a file is left', async () => {
  expect(await run('(sleep 600 & echo "$! $PWD"); touch file')).toBe('pass');
  const [pid, workingDirectory] = lastLine().split(' ');
  expect(readProcess(Number(pid))).toBeUndefined();
  expect(workingDirectory).toContain('gameday-runbook-');
  expect(existsSync(workingDirectory!)).toBe(false);
});
