import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, jest, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { layoutOf } from '../../inputs/compose/layout.ts';
import { relabelled } from '../../inputs/compose/scrape_relabelling.ts';
import { mappings } from '../../inputs/compose/yaml_file.ts';
import { TeamScrapes } from './team_scrapes.ts';

const folder = temporaryFolder();
afterEach(() => void jest.useRealTimers());

test('a replica that starts again is not expected until Prometheus can have discovered it', () => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] });
  const file = join(folder, 'prometheus.yml');
  writeFileSync(file, 'scrape_configs: [{ job_name: api, dns_sd_configs: [{ names: [api], type: A, port: 3000 }] }]');
  const project = { name: 'shop', services: { api: { image: 'api', expose: ['3000'], scale: 2 } } };
  let isDown = false;
  const undiscoveredMs: number[] = [];
  const team = new TeamScrapes(
    {
      layout: layoutOf(project, file, { compose: { file: '', services: ['api'] } }),
      folder,
      publishedPort: () => undefined,
      ipOf: ({ replica }) => `172.30.0.${replica + 2}`,
      isStopped: ({ replica }) => isDown && replica === 1,
      positionOf: () => undefined,
    },
    [],
    ({ from, to }) => undiscoveredMs.push(to - from),
  );
  team.start('http://127.0.0.1:1');
  const after = (ms: number) => {
    jest.advanceTimersByTime(ms);
    return { listed: JSON.parse(readFileSync(team.listed[0]!.file, 'utf8')).length, excused: team.undiscoveredNodes };
  };
  try {
    expect(after(1000)).toEqual({ listed: 2, excused: 0 });
    isDown = true;
    expect(after(4000)).toEqual({ listed: 1, excused: 0 });
    isDown = false;
    expect(after(6000)).toEqual({ listed: 2, excused: 1 });
    expect(after(3000)).toEqual({ listed: 2, excused: 0 });
    expect(undiscoveredMs).toEqual([1000 + 8000]);
  } finally {
    team.freeze();
  }
});

test("each target has the timeout of the team's file, and is halted only if all its containers are", () => {
  const file = join(folder, 'timeouts.yml');
  const job = (name: string, more = '') =>
    `{ job_name: ${name}, static_configs: [{ targets: ['${name}:80'] }], ${more} }`;
  const jobs = [job('api'), job('cart', 'scrape_timeout: 25s'), job('mail', 'scrape_interval: 4s')];
  writeFileSync(file, `scrape_configs: [${jobs}]`);
  const service = { image: 'x', expose: ['80'] };
  const project = { name: 'shop', services: { api: service, cart: { ...service, scale: 2 }, mail: service } };
  const containers = {
    layout: layoutOf(project, file, { compose: { file: '', services: ['api', 'cart', 'mail'] } }),
    folder,
    publishedPort: () => 1,
    ipOf: () => undefined,
    isStopped: () => false,
    positionOf: ({ replica }: { replica: number }) => replica,
  };
  const team = new TeamScrapes(containers, [], () => undefined);
  const names = ['api', 'cart', 'mail'];
  expect(names.map((name) => team.routes().get(`${name}:80`)?.timeoutMs)).toEqual([10_000, 25_000, 4000]);
  expect(names.map((name) => team.addressesOf([0]).includes(`${name}:80`))).toEqual([true, false, true]);
});

test("the targets of the team's file get the labels that the chart's rules ask for", () => {
  const file = join(folder, 'chart.yml');
  writeFileSync(file, "scrape_configs: [{ job_name: app, static_configs: [{ targets: ['api:80'] }] }]");
  const project = { name: 'shop', services: { api: { image: 'x', expose: ['80'] } } };
  const containers = {
    layout: layoutOf(project, file, { compose: { file: '', services: ['api'] } }),
    folder,
    publishedPort: () => 1,
    ipOf: () => undefined,
    isStopped: () => false,
    positionOf: () => 0,
  };
  const inChart = [
    { job: 'shop-api', namespace: 'shop', pod: 'shop-api-0', instance: '192.0.2.1:80', __scrape_interval__: '15s' },
  ];
  const labelsFor = (...expressions: string[]) => {
    const team = new TeamScrapes(
      containers,
      expressions.map((expr) => ({ expr })),
      () => undefined,
      inChart,
    );
    team.start('http://127.0.0.1:1');
    team.freeze();
    const [{ labels, target }] = team.listed as [(typeof team.listed)[number]];
    const byPrometheus = relabelled({ job: 'app', __address__: 'api:80' }, mappings(target!.job.relabel_configs));
    expect({ ...byPrometheus, instance: 'api:80' }).toEqual({ ...labels, __address__: 'api:80' });
    expect(team.facts([]).teamIntervals!.byJob).toEqual(
      labels.job === 'app' ? { app: 60_000 } : { 'shop-api': 15_000 },
    );
    return labels;
  };
  expect(labelsFor('up{job="shop-api", namespace="shop"}')).toEqual({
    job: 'shop-api',
    namespace: 'shop',
    instance: 'api:80',
  });
  expect(labelsFor('up{job="app"}', 'sum by (pod) (up{job="shop-api"})')).toEqual({
    job: 'app',
    pod: 'shop-api-0',
    instance: 'api:80',
  });
});
