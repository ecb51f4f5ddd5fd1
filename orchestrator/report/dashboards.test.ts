import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { loadDashboards } from './dashboards.ts';

const directory = folderForEachTest();

async function load(content: unknown) {
  const file = join(directory, 'shop.json');
  writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
  return (await loadDashboards([file]))[0]!;
}

const targets = [{ expr: 'up' }, { expr: 'hidden', hide: true }];
const panel = { type: 'gauge', title: 'P', targets };
const row = { type: 'row', title: 'R' };
const query = { kind: 'DataQuery', group: 'prometheus', spec: { expr: 'up' } };
const items = [{ kind: 'GridLayoutItem', spec: { element: { name: 'p' } } }];

test.each([
  ['a byte order mark', `\ufeff${JSON.stringify({ panels: [row, panel] })}`],
  ['an answer of the API', { dashboard: { panels: [{ ...row, panels: [panel] }] }, meta: {} }],
  [
    'old rows',
    {
      rows: [
        {
          title: 'R',
          panels: [
            { ...panel, type: 'graph' },
            { ...panel, repeatPanelId: 1 },
          ],
        },
      ],
    },
  ],
  ['an exported library panel', { panels: [row, { libraryPanel: { uid: 'l' } }], __elements: { l: { model: panel } } }],
  [
    'schema v2',
    {
      kind: 'Dashboard',
      spec: {
        elements: { p: { spec: { title: 'P', data: { spec: { queries: [{ spec: { query } }] } } } } },
        layout: { kind: 'RowsLayout', spec: { rows: [{ spec: { title: 'R', layout: { spec: { items } } } }] } },
      },
    },
  ],
])('reads %s', async (_, content) => {
  expect((await load(content)).rows).toMatchObject([
    { title: 'R', panels: [{ title: 'P', kind: 'timeseries', targets: [{ expr: 'up' }] }] },
  ]);
});

test('leaves the queries of other data sources alone', async () => {
  const others = [
    { datasource: { type: 'loki', uid: 'x' }, targets },
    { datasource: '$logs', targets },
    { targets: [{ expr: 'rate({app="a"} |= "error" [1m])' }] },
    { targets: [{ rawSql: 'select 1' }, { datasource: { type: '__expr__' }, expression: '$A' }] },
    { libraryPanel: { uid: 'l', name: 'Shared' } },
  ];
  const mixed = { datasource: { type: 'datasource', uid: '-- Mixed --' }, title: 'Mixed', targets };
  const templating = { list: [{ name: 'logs', type: 'datasource', query: 'loki' }] };
  const { rows, unsupported } = await load({ panels: [...others, { type: 'text', targets }, mixed], templating });
  expect(rows).toMatchObject([{ panels: [{ title: 'Mixed' }] }]);
  expect(unsupported).toHaveLength(others.length);
  expect(unsupported.at(-1)).toBe('shop.json: "Shared" is a library panel');
});

test('takes fields of the wrong type as missing', async () => {
  const fieldConfig = { defaults: { unit: '__proto__', decimals: 500, min: 'low', thresholds: { steps: 3 } } };
  const { rows } = await load({ panels: [null, { title: {}, targets: [7, ...targets], fieldConfig }], templating: 1 });
  expect(rows[0]!.panels).toMatchObject([{ title: 'untitled', unit: 'none', decimals: 10, min: undefined }]);
});

test.each([
  [{ title: 'x'.repeat(5 * 2 ** 20), panels: [] }, 'larger than 5 MiB'],
  [{ panels: new Array(1001).fill(panel) }, 'more than 1,000 panels'],
  [{ panels: [{ targets: new Array(3001).fill({}) }] }, 'more than 3,000 queries'],
  [{ name: 'package' }, 'not a Grafana dashboard'],
])('refuses a file past a limit %#', async (content, message) => {
  await expect(load(content)).rejects.toThrow(message);
});
