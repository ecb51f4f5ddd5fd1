/** Writes example reports for looking at them: `node orchestrator/report/testdata/render.ts <directory>`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { loadDashboards } from '../dashboards.ts';
import { pageOf } from '../testing/printed.ts';
import { type ReportInput, reportWindow } from '../input.ts';
import { parseLoadSummary } from '../../programs/k6/summary.ts';
import { loadAssets } from '../../print/page/frame.ts';
import { collectPanels, windowOf } from '../panels.ts';
import { syntheticDifference, withDifferences } from './differences.ts';
import { interruptedRecord, K6_SUMMARY, RUNBOOKS, SyntheticQueries, syntheticRecord } from './synthetic.ts';

const directory = process.argv[2] ?? '.';
mkdirSync(directory, { recursive: true });
const dashboards = await loadDashboards(
  ['overview', 'kv', 'faults'].map((name) => fileURLToPath(new URL(`../../../grafana/dashboards/${name}.json`, import.meta.url))),
);
const assets = await loadAssets();
const changed = withDifferences(syntheticRecord('pass'), [syntheticDifference(), syntheticDifference({ isDetail: true })]);
const records = { pass: syntheticRecord('pass'), changed, fail: syntheticRecord('fail'), inconclusive: syntheticRecord('inconclusive'), partial: interruptedRecord() };
for (const [name, record] of Object.entries(records)) {
  const window = reportWindow(record);
  const panels = name === 'partial' ? null : await collectPanels(dashboards, new SyntheticQueries(), windowOf(window.from, window.to));
  const input: ReportInput = { record, panels, load: name === 'partial' ? null : parseLoadSummary(K6_SUMMARY), runbooks: RUNBOOKS };
  writeFileSync(`${directory}/${name}.html`, pageOf(input, assets));
}
