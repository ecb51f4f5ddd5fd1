import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { until } from '../../basics/until.ts';
import type { RunEvent } from '../context/events.ts';
import type { RunContext } from '../context/run_context.ts';
import { GamedayError } from '../model/error.ts';
import { isDue, Pushes } from './pushes.ts';

const NO_PAGES = new GamedayError('TELEMETRY_MISSING', 'node 0: 404');

const home = temporaryFolder();

function pushesOf(exporters?: 'keep', prometheus?: string) {
  const record: Record<string, unknown> = {};
  const events: RunEvent[] = [];
  const loaded = { home, manifest: { exporters, files: { rules: [], prometheus } } };
  const options = { traceShare: 0, loaded, signal: new AbortController().signal, emit: events.push.bind(events) };
  const journal = { record, update: (fields: object) => Object.assign(record, fields) };
  return { pushes: new Pushes({ options, journal } as unknown as RunContext), record, events };
}

test('nodes without pages get their time to push, and then the advice names both ways', () => {
  const { pushes } = pushesOf();
  pushes.assertMetrics();
  pushes.takePlaceOfScrapes(NO_PAGES);
  pushes.assertMetrics(61_000);
  const details = { hint: expect.stringMatching(/metrics\.path.*OTEL_EXPORTER_OTLP_ENDPOINT/) };
  expect(() => pushes.assertMetrics()).toThrow(expect.objectContaining({ code: 'TELEMETRY_MISSING', details }));
  expect(() => pushesOf('keep').pushes.takePlaceOfScrapes(NO_PAGES)).toThrow(NO_PAGES);
});

test('a run has a receiver without traces, too, and what it refuses is said and recorded', async () => {
  const { pushes, record, events } = pushesOf();
  await pushes.start(undefined);
  try {
    pushes.clusterOptions().onShortened!(60_000);
    await fetch(`${pushes.url}/v1/metrics`, { method: 'POST', body: 'up 1' });
    await until(() => events.length > 0);
    await pushes.finish(undefined);
  } finally {
    await pushes.stop();
  }
  const text = expect.stringContaining('some pushed metrics are not stored: OTLP has to be protobuf or JSON');
  expect(events).toEqual([{ type: 'warning', message: text }]);
  expect(record).toEqual({ changes: [{ text }] });
});

test('the end waits for a late last push, but not for a sender that is done, dead or too slow', () => {
  const endedAt = 100_000;
  const slow = { to: 95_000, arrivedAt: 96_000, gapsMs: [15_000, 10, 15_000] };
  expect([100_000, 125_000, 127_000].map((now) => isDue(slow, endedAt, now))).toEqual([true, true, false]);
  expect(isDue({ ...slow, to: endedAt }, endedAt, 101_000)).toBe(false);
  expect(isDue({ ...slow, gapsMs: [300_000] }, endedAt, 171_000)).toBe(false);
});

test("a process's exporter names the store, unless two stores differ", () => {
  const { pushes, record } = pushesOf();
  const start = (url: string) =>
    pushes.clusterOptions().onRedirected!('api', {
      notes: [],
      warnings: [],
      environment: { OTEL_EXPORTER_OTLP_ENDPOINT: url },
    });
  start('https://otlp-gateway-prod.grafana.net/otlp');
  expect(record.store).toMatchObject({ name: 'Grafana Cloud', otlp: {} });
  start('https://vendor.example');
  expect(record.store).toEqual({ name: 'your store' });
});

test('`otlp` in a prometheus.yml overrides the labels that the store is known to lack', async () => {
  const lacksWith = async (text: string) => {
    writeFileSync(join(home, 'prometheus.yml'), text);
    const { pushes, record } = pushesOf(undefined, 'prometheus.yml');
    record.store = { name: 'VictoriaMetrics', lacks: ['job'] };
    await pushes.finish(undefined);
    return (record.store as { lacks?: string[] }).lacks;
  };
  expect([await lacksWith('otlp: {}'), await lacksWith('global: {}')]).toEqual([undefined, ['job']]);
});
