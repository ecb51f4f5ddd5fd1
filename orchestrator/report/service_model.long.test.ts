/** Prints the results of modelled runs in every format, and compares them. `SEED=123` tries one. */
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { printJunit } from '../print/junit.ts';
import { printMarkdown } from '../print/markdown.ts';
import { printPage } from '../print/page/page.ts';
import { totalOf } from '../programs/k6/summary.ts';
import { drawCase } from '../verdict/testing/service_model/cases.ts';
import { storeCase } from '../verdict/testing/service_model/stored.ts';
import { requestsDashboard } from './run_options.ts';
import { syntheticRecord } from './testdata/synthetic.ts';
import { readFormats } from './testing/formats.ts';
import { resultOf, screenOf } from './testing/printed.ts';
import { collectInput } from './write.ts';

const SEEDS = process.env.SEED ? [Number(process.env.SEED)] : Array.from({ length: 200 }, (_, seed) => seed);
const requests = { dashboard: requestsDashboard(fileURLToPath(new URL('../..', import.meta.url))) };
const folder = temporaryFolder();
const runs: Awaited<ReturnType<typeof printed>>[] = [];

async function printed(seed: number) {
  const given = drawCase(seed, 200);
  const { runDirectory, record: judged, verdict, summary } = await storeCase(given, folder);
  const rest = syntheticRecord('pass');
  const faults = judged.faults.map((fault) => ({ ...rest.faults[0], ...fault, nodes: [] }));
  const load = { ...rest.scenario.load, ...judged.scenario.load };
  const scenario = { ...rest.scenario, ...judged.scenario, load };
  const { criteria } = rest.verdict!;
  const record = { ...rest, ...judged, phases: [], scenario, faults, verdict: { ...verdict, criteria } };
  const problems: string[] = [];
  const result = resultOf(
    await collectInput({ record, runDirectory, dashboards: [], runbooks: [], requests }, problems),
  );
  const formats = readFormats({
    terminal: screenOf(result, Number.POSITIVE_INFINITY),
    markdown: printMarkdown(result),
    page: printPage(result, { script: '', style: '' }),
    junit: printJunit(result),
  });
  return { ...given, record, summary, result, formats, problems };
}

beforeAll(async () => {
  for (const seed of SEEDS) runs.push(await printed(seed));
}, 300_000);

test('every format has the same verdict, sentence and figures', () => {
  for (const { seed, record, formats, problems } of runs) {
    const { terminal, ...others } = formats;
    expect({ seed, problems, ...others }).toEqual({
      seed,
      problems: [],
      markdown: terminal,
      page: terminal,
      junit: terminal,
    });
    expect(terminal).toMatchObject({ verdict: record.verdict.result.toUpperCase(), p95: expect.any(String) });
  }
});

test('the count of requests is that of the model, with those that were never answered', () => {
  for (const { seed, record, summary, formats } of runs) {
    const all = totalOf(summary, 'http_reqs') + (record.unanswered ?? 0);
    expect([seed, formats.terminal.counts]).toEqual([seed, expect.stringContaining(`of ${all.toLocaleString('en')} `)]);
  }
});

test('one trouble is one finding, however many thresholds and checks saw it', () => {
  const plain = runs.filter(
    ({ record, noise }) => record.incidents.length === 1 && noise.errors + noise.outliers === 0,
  );
  const failed = plain.filter(({ result }) => result.outcome === 'fail');
  expect(failed.filter(({ record }) => record.verdict.reasons.length > 1)).not.toEqual([]);
  expect(failed.flatMap(({ seed, result }) => result.findings!.map((text) => `${seed}: ${text}`))).toEqual([]);
});

test('only a service that stays broken is said not to have recovered, and it has no time of recovery', () => {
  const lost = runs.filter(({ result }) => /did not recover|stayed slow/.test(result.headline));
  expect(lost).not.toEqual([]);
  expect(lost.filter(({ isBroken }) => !isBroken).map(({ seed }) => seed)).toEqual([]);
  for (const { result } of lost) expect(printMarkdown(result)).not.toMatch(/Slowest full recovery|served again after/);
});

test('a service that has not recovered from its fault is the first thing said, with no error that it no longer gives', () => {
  for (const { seed, record, result, troubles } of runs.filter(
    ({ record }) => record.faults[0]?.notBack?.result === 'fail',
  )) {
    expect([seed, result.headline]).toEqual([seed, expect.stringMatching(/^The service .* after db was killed\.$/)]);
    if (troubles.at(-1)!.symptom === 'errors' || record.incidents.length > 1) continue;
    expect([seed, result.story![0]!.text]).toEqual([seed, expect.not.stringContaining('Internal Server Error')]);
  }
});

test('each incident has the figures of the routes before, during and after it', () => {
  for (const { seed, record, result } of runs) {
    const tables = printMarkdown(result).match(/^\| Request \| Before \| During \| After \|$/gm) ?? [];
    expect([seed, tables.length]).toEqual([seed, Math.min(10, record.incidents.length)]);
  }
});
