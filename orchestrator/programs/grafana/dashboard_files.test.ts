import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { readDashboards, withDataSource } from './dashboard_files.ts';

const folder = mkdtempSync(join(tmpdir(), 'gameday-dashboards-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, content: unknown): string {
  const path = join(folder, `${name}.json`);
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
  return path;
}

const variable = (name: string) => `\${${name}}`;

test('a dashboard gets a title, a uid that stays, and the tag by which the others link to it', () => {
  const path = file('bare', { id: 17, tags: ['team'], panels: [] });
  const [dashboard] = readDashboards([path, path]).dashboards;
  expect(dashboard).toEqual({
    title: 'bare',
    uid: expect.stringMatching(/^gameday-\w{12}$/),
    tags: ['team', 'gameday'],
    panels: [],
  });
  expect(readDashboards([path, path])).toEqual({ dashboards: [dashboard], problems: [] });
});

test.each([
  ['no JSON', '{', /JSON/],
  ['no dashboard', { spec: {} }, /no "panels" list/],
  ['a uid that leaves the folder', { uid: '../x', panels: [] }, /its uid "..\/x" must be/],
  ['the uid of another', { uid: 'a', title: 'B', panels: [] }, /its uid "a" is already used by .*first\.json/],
  ['the title of another', { uid: 'b', title: 'A', panels: [] }, /its title "A" is already used by .*first\.json/],
])('a file with %s is left out, and the others stay', (_, content, problem) => {
  const first = file('first', { uid: 'a', title: 'A', panels: [] });
  const { dashboards, problems } = readDashboards([first, file('second', content)]);
  expect(dashboards.map(({ uid }) => uid)).toEqual(['a']);
  expect(problems).toEqual([expect.stringMatching(problem)]);
  expect(problems[0]).toContain('second.json: ');
});

test('the inputs of an export for another instance are resolved', () => {
  const datasource = { type: 'prometheus', uid: variable('DS_PROM') };
  const path = file('shared', {
    __inputs: [
      { name: 'DS_PROM', type: 'datasource', pluginId: 'prometheus' },
      { name: 'VAR_JOB', type: 'constant', value: '"a$&"' },
    ],
    panels: [{ datasource, expr: `up{job=${variable('VAR_JOB')}}` }],
  });
  const dashboard = withDataSource(readDashboards([path]).dashboards[0]!, 'ours');
  expect(dashboard).not.toHaveProperty('__inputs');
  expect(dashboard.panels).toEqual([{ datasource, expr: 'up{job="a$&"}' }]);
  expect(dashboard.templating?.list).toMatchObject([
    { name: 'DS_PROM', query: 'prometheus', current: { value: 'ours' } },
  ]);
});

test("a dashboard that names its team's Prometheus gets ours, and keeps its other data sources", () => {
  const ours = { type: 'prometheus', uid: 'ours' };
  const kept = [
    { type: 'loki', uid: 'logs' },
    { type: 'grafana', uid: '-- Grafana --' },
    '-- Mixed --',
    '$source',
    null,
  ];
  const panelsOf = (sources: unknown[]) => sources.map((datasource) => ({ datasource, targets: [{ datasource }] }));
  const panels = panelsOf([{ type: 'prometheus', uid: 'P1809F' }, 'Prometheus', ...kept]);
  expect(withDataSource({ uid: 'a', title: 'A', panels }, 'ours').panels).toEqual(panelsOf([ours, ours, ...kept]));
});
