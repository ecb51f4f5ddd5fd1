/** Judges each case with a real Prometheus, and prints whether the broken alert is named. See the README. */
import { stringify } from 'yaml';
import type { Finding } from '../../orchestrator/model/findings.ts';
import { judgeStored } from '../../orchestrator/verdict/testing/stored_run.ts';
import { obtain } from '../../tools/obtain.ts';
import { CASES, type Case, gauge } from './cases.ts';

const ALERT = 'Reported';
const LOAD_SECONDS = 1180;
const FAILS_AT = 300;
/** A sound alert beside the one in question, so that the run has judged something. */
const NEIGHBOUR = { alert: 'MemoryHigh', expr: 'process_resident_memory_bytes > 1e9' };

const binary = (await obtain(['prometheus'])).get('prometheus')!.path;

/** Returns what the judge says about the alert when the scenario does not name it, and whether it fired. */
async function judged(each: Case, expr: string, failsAt: number): Promise<Finding & { fired: boolean }> {
  const own = each.series.map((series) => series(failsAt));
  const usual = [gauge('up', {}, 1), gauge('process_resident_memory_bytes', {}, 1e8)]
    .map((series) => series(failsAt))
    .filter((series) => !own.some(({ labels }) => labels.__name__ === series.labels.__name__));
  const records = Object.entries(each.records ?? {}).map(([record, expr]) => ({ record, expr }));
  const rules = [...records, NEIGHBOUR, { alert: ALERT, expr, for: each.for }];
  const target = { job: each.job, instance: 'a:9100' };
  const { findings = [], criteria } = await judgeStored({
    binary,
    rules: stringify({ groups: [{ name: 'team', rules }] }),
    series: [...own, ...usual].map(({ labels, value }) => ({ labels: { ...target, ...labels }, value })),
    criteria: [],
    others: { expect: 'silent' },
    changes: { manifestFile: 'system.ts' },
    loadAt: Date.now() - 3_600_000,
    loadSeconds: LOAD_SECONDS,
    settleSeconds: 10,
    stepSeconds: 5,
  });
  const fired = criteria.some(({ alert, firing }) => alert === ALERT && firing.length > 0);
  return { ...findings.find(({ kind, subject }) => kind === 'alert' && subject === ALERT)!, fired };
}

const stopsRun = ({ result }: Finding) => result === 'fail' || result === 'inconclusive';
const names = process.argv.slice(2);
const rows = [];
for (const each of CASES.filter(({ name }) => names.length === 0 || names.includes(name))) {
  const broken = await judged(each, each.broken, FAILS_AT);
  const failing = await judged(each, each.mended, FAILS_AT);
  const healthy = await judged(each, each.mended, Infinity);
  if (broken.fired) throw new Error(`${each.name}: the broken alert fires, so correct the case`);
  console.log(`${each.name}: ${broken.result}: ${broken.text}`);
  if (stopsRun(healthy)) console.log(`  its healthy twin: ${healthy.text}`);
  rows.push({
    case: each.name,
    stopped: stopsRun(broken),
    named: stopsRun(broken) && each.cause.test(broken.text),
    'twin fires': failing.fired,
    'twin is quiet': !stopsRun(healthy),
  });
}
console.table(rows);
