/**
 * Writes into each runbook what its queries showed in the last drill of its alert:
 *
 *     npx gameday drill --all --no-healthy --keep
 *     node orchestrator/drill/runbook_values.ts .gameday
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { obtain } from '../../tools/obtain.ts';
import { readRecord } from '../context/directory.ts';
import { PROJECT_ROOT } from '../inputs/project.ts';
import type { RunRecord } from '../model/record.ts';
import { RUNBOOKS, runbookFor } from '../model/runbook_text.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { withStoredSeries } from '../programs/prometheus/stored.ts';
import { DrillLedger } from './drills.ts';
import { valuesText } from './runbook/queries.ts';
import { parseSteps } from './runbook/steps.ts';

const HEAD = '| Query | Before | While it fired |\n|---|---|---|';

async function writeValues(alert: string, record: RunRecord, api: PromApi): Promise<void> {
  const file = join(PROJECT_ROOT, RUNBOOKS, `${alert}.md`);
  const runbook = readFileSync(file, 'utf8').split(HEAD)[0]!.trimEnd();
  const { firing, during, stretch, window } = record.verdict!.criteria.find(
    (each) => each.alert === alert && each.expect === 'firing',
  )!;
  const fault = record.faults.find(({ name }) => name === (during ?? name));
  // A drill in stretched time is over before rules with long intervals have recorded it.
  const times = [fault?.injectedAt ?? record.load!.from, stretch === undefined ? firing[0]!.from : window.to];
  const rows = parseSteps(runbookFor(runbook, [record.system])).queries.map(async ({ text: query }) => {
    const values = await Promise.all(times.map(async (time) => valuesText(await api.query(query, Math.round(time)))));
    return `| ${[`\`${query}\``, ...values].map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  });
  writeFileSync(file, `${runbook}\n\n${HEAD}\n${(await Promise.all(rows)).join('\n')}\n`);
}

if (import.meta.main) {
  const base = resolve(process.argv[2] ?? '.gameday');
  const ledger = new DrillLedger(base);
  const binary = (await obtain(['prometheus'], {})).get('prometheus')!.path;
  const drills = readdirSync(join(PROJECT_ROOT, RUNBOOKS)).flatMap((file) => ledger.last(basename(file, '.md')) ?? []);
  for (const [id, proven] of Map.groupBy(
    drills.filter(({ result }) => result === 'pass'),
    ({ runId }) => runId,
  )) {
    const path = join(base, 'runs', id);
    await withStoredSeries({ binary, runDirectory: path, name: 'runbooks' }, async (api) => {
      for (const { alert } of proven) await writeValues(alert, readRecord({ id, path }), api);
    });
  }
}
