/** Compares relabelling and label matchers with those of a real Prometheus. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import type { Prometheus } from '../programs/prometheus/server.ts';
import type { ScrapeProxy } from '../run/prometheus/proxy/start.ts';
import { startProxyIn } from '../run/prometheus/proxy/testing/proxy.ts';
import { startScraper } from '../testing/prometheus.ts';
import { relabelled } from './compose/scrape_relabelling.ts';
import { labelMatchers } from './rules/expression.ts';
import { meets } from './rules/matching.ts';

const VALUES = [
  'api-1:80',
  'API-1:80',
  'aPI',
  'a.b',
  'axb',
  'a\nb',
  'a\u00a0b',
  'ΟΔΟΣ',
  'Straße İ',
  '😀',
  ']',
  '"5',
  '',
];
const PATTERNS = String.raw`
  ([[:alpha:]]+)-([[:digit:]]):.*  [[:^digit:]]+  \Qa.b\E  (?s)a(.)b  (?-s)a.b  (?m)a$.^b  a(?i)pi.*  (?i:a)pi.*
  (?U)(.+)(.*)  \Aa.b\z  \p{Greek}+  (\pL+)(.*)  a\sb  (.)  \x{1F600}  []a]  (?P<host>.+):(?<port>\d+)  a|aPI
  (?P<host>a)xb|a(?P<host>P)I  (?:(a)|(x)|b)+`
  .trim()
  .split(/\s+/);
// biome-ignore lint/suspicious/noTemplateCurlyInString: This is a template of Go.
const TEMPLATE = '$0|$1|${2}x|$1x|$1é|$01|$9|$host|${port}|$constructor|$$1|${1|$';
const STEPS = [
  ...PATTERNS.map((regex) => ({ source_labels: ['value'], regex, replacement: TEMPLATE, target_label: 'result' })),
  { source_labels: ['value'], regex: '([[:lower:]]*).*', replacement: 'set', target_label: '$1' },
  { source_labels: ['value'], action: 'keep', regex: '.*[[:digit:]]' },
  { source_labels: ['value'], action: 'lowercase', target_label: 'result' },
  { source_labels: ['value'], action: 'uppercase', target_label: 'result' },
  { source_labels: ['value'], action: 'hashmod', modulus: 1000, target_label: 'result' },
  { action: 'labelmap', regex: 'v([[:word:]]+)' },
  { action: 'labelmap', regex: 'value', replacement: 'kept' },
  { action: 'labeldrop', regex: String.raw`\Qvalue\E` },
];
const LITERALS = [
  ...PATTERNS.map((pattern) => JSON.stringify(pattern)),
  ...String.raw`"\\Qa.b" '"\\d' "\x61\\.\142" "\U0001F600" "a\xc2\xa0b" "a\nb"`.split(' '),
  '`a\\.b`',
];
const TARGETS = VALUES.map((value, index) => ({ instance: String(index), value, kept: 'yes' }));

const directory = mkdtempSync(join(tmpdir(), 'gameday-regexp-'));
let refuser: ScrapeProxy;
let prometheus: Prometheus;

beforeAll(async () => {
  refuser = await startProxyIn(directory, {});
  const groups = TARGETS.map((labels) => ({ targets: ['api:80'], labels }));
  const settings = { static_configs: groups, proxy_url: refuser.url };
  const jobs = [
    ...STEPS.map((step, index) => ({ ...settings, job_name: String(index), relabel_configs: [step] })),
    { ...settings, job_name: 'plain', scrape_interval: '1s' },
  ];
  const configFile = join(directory, 'prometheus.yml');
  writeFileSync(configFile, JSON.stringify({ scrape_configs: jobs }));
  prometheus = await startScraper(directory, configFile);
  await until(async () => (await prometheus.api.query('up{job="plain"}')).length === TARGETS.length);
  await until(
    async () => new Set((await prometheus.api.targets()).map(({ labels }) => labels.job)).size === jobs.length,
  );
}, 120_000);

afterAll(async () => {
  await Promise.all([prometheus.stop(), refuser.stop()]);
  rmSync(directory, { recursive: true });
});

test.each(STEPS)('the step %j gives the labels that Prometheus gives', async (step) => {
  const job = String(STEPS.indexOf(step));
  const real = (await prometheus.api.targets()).map(({ labels }) => ({ ...labels })).filter((each) => each.job === job);
  real.sort((a, b) => Number(a.instance) - Number(b.instance));
  expect(TARGETS.map((labels) => relabelled({ ...labels, job }, [step])).filter(Boolean)).toEqual(real);
});

test.each(LITERALS)('the matchers with %s select the series that Prometheus selects', async (literal) => {
  for (const operator of ['=~', '!~', '=']) {
    const selector = `up{value${operator}${literal}, job="plain"}`;
    const real = (await prometheus.api.query(selector)).map(({ labels }) => labels.instance);
    const own = TARGETS.filter((labels) => meets(labels, labelMatchers(selector)[0]!));
    expect(own.map(({ instance }) => instance).sort()).toEqual(real.sort());
  }
});
