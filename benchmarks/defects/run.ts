/** Runs each defect and its twin with the Gameday of a checkout, and prints what it found. See the README. */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { stringify } from 'yaml';
import { tellingDifferences } from '../../orchestrator/model/differences.ts';
import type { Verdict } from '../../orchestrator/model/verdict.ts';
import { DEFECTS, type Defect, node } from './defects.ts';
import { buildPrograms, importImages } from './programs.ts';

interface Outcome {
  readonly exitCode: number | null;
  readonly terminal: string;
  /** The number of differences that the terminal shows. Absent without a verdict. */
  readonly lines?: number;
}

const { values: flags, positionals: names } = parseArgs({
  allowPositionals: true,
  options: {
    checkout: { type: 'string', default: join(import.meta.dirname, '../..') },
    out: { type: 'string', default: '.gameday/defects' },
    prepare: { type: 'boolean' },
    recheck: { type: 'boolean' },
  },
});

function writeProject(project: string, defect: Defect, isTwin: boolean, programs: string): void {
  const { api = node('api'), worker = '', store, queue = '' } = defect;
  fs.rmSync(project, { recursive: true, force: true });
  fs.cpSync(join(import.meta.dirname, 'shop'), project, { recursive: true });
  const variables = {
    COMPOSE_PROFILES: worker ? `${store},worker` : store,
    PROGRAMS: programs,
    API: api,
    WORKER: worker,
    STORE: store,
    QUEUE: queue,
    FIXED: isTwin ? 'yes' : '',
  };
  const lines = Object.entries(variables).map(([name, value]) => `${name}='${value}'\n`);
  fs.writeFileSync(join(project, '.env'), lines.join(''));
  const job = `  - { job_name: worker, static_configs: [{ targets: ['worker:3000'] }] }\n`;
  if (defect.hasWorkerMetrics) fs.appendFileSync(join(project, 'monitoring/prometheus.yml'), job);
}

/** Returns the one row of `--dependencies` that brings the defect out. */
function row({ store, fault, script = 'load' }: Defect): string {
  return stringify({
    version: 2,
    id: `shop-${store}-${fault}`,
    title: `${fault} of ${store}`,
    system: 'shop',
    load: { script: `k6/${script}.js`, duration: '57s' },
    faults: [{ name: `${store}-${fault}`, [`${fault}`]: store, at: '7s', heal_after: '8s' }],
    judge: 'recovery',
    objectives: { recovery: '30s' },
    settle: '4s',
    may_go_unnoticed: true,
    criteria: [{ alert: 'others', expect: 'silent', outside: 'faults', stretch: 'auto' }],
  });
}

function gameday(project: string, ...words: string[]): Omit<Outcome, 'lines'> {
  const file = join(project, `${words[0]}.txt`);
  const output = fs.openSync(file, 'w');
  const { status } = spawnSync(process.execPath, [resolve(flags.checkout, 'bin/gameday.mjs'), ...words], {
    cwd: project,
    env: { ...process.env, GAMEDAY_DIRECTORY: undefined, NO_COLOR: '1' },
    stdio: ['ignore', output, output],
  });
  fs.closeSync(output);
  return { exitCode: status, terminal: fs.readFileSync(file, 'utf8') };
}

function run(project: string, defect: Defect): Omit<Outcome, 'lines'> {
  const init = gameday(project, 'init', '--script', `k6/${defect.script ?? 'load'}.js`);
  if (init.exitCode !== 0) return init;
  if (!defect.fault) {
    fs.appendFileSync(join(project, 'scenarios/load.yaml'), 'objectives: { time_to_limit: 24h }\n');
    return gameday(project, 'run', '--keep');
  }
  fs.writeFileSync(join(project, 'scenarios/row.yaml'), row(defect));
  return gameday(project, 'run', 'scenarios/row.yaml', '--keep');
}

function judge(project: string, defect: Defect): Outcome {
  const ending = flags.recheck ? gameday(project, 'recheck') : run(project, defect);
  const [file] = fs.globSync(join(project, '.gameday/runs/*/run.json'));
  const { verdict }: { verdict?: Verdict } = file ? JSON.parse(fs.readFileSync(file, 'utf8')) : {};
  return { ...ending, lines: verdict && tellingDifferences(verdict.differences).length };
}

/** A leak is also found by a run that passes and names a difference. */
function cells({ name, fault, cause }: Defect, broken: Outcome, twin: Outcome): unknown[] {
  const isFound = broken.exitCode === 1 || (!fault && broken.exitCode === 0 && Boolean(broken.lines));
  const isNamed = cause.test(broken.terminal.replaceAll(/\s+/g, ' '));
  const answers = [isFound, isNamed, twin.exitCode === 0 && twin.lines === 0].map((is) => (is ? 'yes' : 'NO'));
  return [name, broken.exitCode, answers[0], answers[1], twin.exitCode, twin.lines ?? '-', answers[2]];
}

const HEADINGS = ['defect'.padEnd(20), 'exit code', 'found', 'cause named', 'twin: exit code', 'lines', 'quiet pass'];
const print = (values: readonly unknown[]) =>
  console.log(values.map((value, column) => `${value}`.padEnd(HEADINGS[column]!.length)).join('  '));

const unknown = names.find((name) => !DEFECTS.some((defect) => defect.name === name));
if (unknown)
  throw new Error(`No defect is named ${unknown}. Choose from ${DEFECTS.map(({ name }) => name).join(', ')}.`);
const chosen = DEFECTS.filter(({ name }) => names.length === 0 || names.includes(name));
const projectOf = ({ name }: Defect, isTwin: boolean) => resolve(flags.out, name, isTwin ? 'twin' : 'defect', 'shop');

if (!flags.recheck) {
  const programs = await buildPrograms();
  importImages();
  for (const defect of chosen) {
    for (const isTwin of [false, true]) writeProject(projectOf(defect, isTwin), defect, isTwin, programs);
  }
}
if (!flags.prepare) {
  print(HEADINGS);
  for (const defect of chosen) {
    print(cells(defect, judge(projectOf(defect, false), defect), judge(projectOf(defect, true), defect)));
  }
}
