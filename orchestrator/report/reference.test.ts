import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { SyntheticQueries, syntheticRecord } from './testdata/synthetic.ts';
import { writeReports } from './write.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');

const directory = folderForEachTest();

/** The HTML and the Markdown report of a run that recorded this reference file and judged this alert. */
async function reportsWith(reference: string, alert: string) {
  const record = syntheticRecord('pass');
  const criteria = [{ ...record.verdict!.criteria[0]!, alert, expect: 'silent' as const }];
  const { html, markdown, problems } = await writeReports({
    record: { ...record, verdict: { ...record.verdict!, criteria } },
    runDirectory: directory,
    prometheus: new SyntheticQueries(),
    dashboards: [path.join(ROOT, 'grafana/dashboards/graph.json')],
    runbooks: [],
    reference: path.resolve(ROOT, reference),
  });
  return { texts: [await readFile(html, 'utf8'), await readFile(markdown, 'utf8')], problems };
}

test("the counter's figures are shown as measurements of AEGIS Node", async () => {
  const { texts, problems } = await reportsWith('services/counter/reference.json', 'CounterPublishSlow');
  expect(problems).toEqual([]);
  for (const text of texts) {
    expect(text).toContain('Published measurements');
    expect(text).toContain('the measurements that AEGIS Node published');
    expect(text).toContain(
      '2025-12-02, on macOS with NATS 2.12.2. Sync and recovery were measured with simulated nodes',
    );
    expect(text).not.toContain('Published limit');
  }
});

test("the graph's figures are shown as limits of LoomDB", async () => {
  const { texts, problems } = await reportsWith('services/graph/reference.json', 'GraphSyncSlow');
  expect(problems).toEqual([]);
  for (const text of texts) {
    expect(text).toContain('Published limits');
    expect(text).toContain('the expected limits that LoomDB published. They are not measurements.');
    expect(text).toMatch(/(&lt;|&#60;) 500 ms/);
    expect(text).toContain('≥ 50/s');
    expect(text).not.toContain('Published measurement');
  }
});

test('figures of an unstated kind are called neither measurements nor limits', async () => {
  const file = path.join(directory, 'document.json');
  await writeFile(file, JSON.stringify({ source: 'Acme', rows: [{ test: 'Sync', alerts: ['Slow'], documented: 1 }] }));
  for (const text of (await reportsWith(file, 'Slow')).texts) {
    expect(text).toContain('Published baseline');
    expect(text).toContain('the figures that Acme published');
  }
});

test('a run whose reference is gone has reports without the section', async () => {
  const { texts, problems } = await reportsWith(path.join(directory, 'gone.json'), 'Slow');
  expect(problems).toEqual([expect.stringMatching(/The reference .*gone\.json could not be read/)]);
  for (const text of texts) expect(text).not.toContain('Published');
});
