// @needs prometheus promtool

/** Judges the recorded runs again, and compares every output with its golden file. See README.md. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from '@jest/globals';
import { readFormats } from '../../orchestrator/report/testing/formats.ts';
import { archiveOf, folderOf, unpack } from './testing/archive.ts';
import { CORPUS, DEPENDENCIES, GATES, RUNS } from './testing/corpus.ts';
import { assertIntended } from './testing/intent.ts';
import { type Outputs, type ReplayedRun, replayGate, replayRows, replayRun } from './testing/replay.ts';

function expectGolden(name: string, outputs: Outputs): void {
  for (const [file, text] of Object.entries(outputs)) {
    const path = join(folderOf(name), file);
    if (process.env.REWRITE === '1') {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
    }
    expect(`${name}/${file}\n${text}`).toBe(`${name}/${file}\n${readFileSync(path, 'utf8')}`);
  }
}

function expectSameFigures({ record, printed }: ReplayedRun): void {
  const { terminal, ...others } = readFormats(printed);
  expect(terminal.verdict).toBe(record.verdict!.result.toUpperCase());
  expect(terminal.Throughput !== undefined).toBe(!printed.terminal.includes('no load was generated'));
  expect(others).toEqual({ markdown: terminal, page: terminal, junit: terminal });
}

test.each(RUNS)('$name', async (entry) => {
  using folder = unpack(archiveOf(entry.name));
  const run = await replayRun(folder.path, folder.ids[0]!);
  assertIntended(entry, [run.record]);
  expectGolden(entry.name, run.outputs);
  expectSameFigures(run);
});

test('dependencies', async () => {
  const { name } = DEPENDENCIES;
  using folder = unpack(archiveOf(name));
  const runs = await Promise.all(folder.ids.map((id) => replayRun(folder.path, id)));
  const records = runs.map(({ record }) => record);
  assertIntended(DEPENDENCIES, records);
  expectGolden(name, replayRows(runs));
  for (const { record, outputs } of runs) expectGolden(`${name}/${record.faults[0]!.name}`, outputs);
  for (const run of runs) expectSameFigures(run);
});

test.each(GATES)('$name', async (entry) => {
  using folder = unpack(archiveOf(entry.name));
  const { record, outputs } = await replayGate(folder.path, folder.ids[0]!);
  assertIntended(entry, [record]);
  expectGolden(entry.name, outputs);
});

test('every stored folder belongs to an entry', () => {
  const folders = readdirSync(folderOf('.'), { withFileTypes: true }).filter((each) => each.isDirectory());
  expect(folders.map(({ name }) => name).sort()).toEqual(CORPUS.map(({ name }) => name).sort());
});
