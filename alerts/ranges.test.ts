import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { SAMPLES_IN_RANGE_MIN } from '../orchestrator/inputs/rules/short_range.ts';
import { parsePrometheusDuration } from '../orchestrator/model/duration.ts';

const root = join(import.meta.dirname, '..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');

test('every range is long enough for the judge of an existing system, scraped as a run is', () => {
  const { global } = parse(read('prometheus/prometheus.yml')) as {
    readonly global: { readonly scrape_interval: string };
  };
  const rangeMinMs = SAMPLES_IN_RANGE_MIN * parsePrometheusDuration(global.scrape_interval)!;
  const ranges = globSync('{alerts,prometheus,examples}/**/*.rules.yml', { cwd: root }).flatMap((path) =>
    [...read(path).matchAll(/\w+(?:\{[^}]*\})?\[(\w+)\]/g)].map(([text, range]) => ({
      path,
      text,
      ms: parsePrometheusDuration(range!)!,
    })),
  );
  expect(ranges.length).toBeGreaterThan(20);
  expect(ranges.filter(({ ms }) => ms < rangeMinMs)).toEqual([]);
});
