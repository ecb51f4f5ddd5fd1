// Reads what a command printed with --json, and does what gameday.sh promises.
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { json } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { isCompiled, refuseUnsupported, root } from '../bin/entry.mjs';
import { commentPage, indexPage, summaryPage } from './pages.mjs';

/** The order of the results: what needs attention comes first. */
const ORDER = ['fail', 'error', 'inconclusive', 'expected', 'pass', 'skipped'];

refuseUnsupported();
const load = (module) => import(pathToFileURL(join(root, `orchestrator/${module}.${isCompiled ? 'js' : 'ts'}`)).href);
const { copyRun } = await load('bundle/artifact');

const reports = process.argv[2];
const printed = await json(process.stdin).catch(() => ({
  exitCode: 4,
  error: { message: 'it ended without a result' },
}));
const { exitCode, error, runs = [], drills = [], dependencies: rows, record: gate } = printed;
const overview = rows && printed.directories[0] && readFileSync(join(printed.directories[0], 'overview.md'), 'utf8');

mkdirSync(reports, { recursive: true });
const directories = [...(gate ? [printed] : runs).map((each) => each.directory), ...(printed.directories ?? [])];
const copies = new Map();
const missing = [];
for (const path of new Set(directories)) {
  try {
    copies.set(basename(path), await copyRun(path, reports));
  } catch (cause) {
    const why = existsSync(path) ? cause.message : `${path} was deleted`;
    missing.push(resultOf('command', 'artifact', 'error', `it lacks ${basename(path)}: ${why}`));
  }
}
// After an error the command has printed no results, but the runs that it made before have theirs.
const ended = [...copies].flatMap(([directory, { record }]) => (record ? [{ directory, record }] : []));

const results = sorted([
  ...(error ? ended : runs).map(({ directory, record: { id, scenario, verdict, error } }, index) => {
    const findings = rows?.find(({ run }) => run === id)?.findings.join('; ');
    const reason = error?.message ?? (findings || verdict?.reasons[0]);
    return {
      ...resultOf('run', scenario.id, verdict?.result ?? 'error', reason, directory),
      ...(index === 0 && { overview }),
    };
  }),
  ...drills.map(({ alert, result, reason, runId }) => resultOf('drill', alert, result, reason, runId)),
  ...(gate?.systems ?? []).map(({ system, result, reason, answersWrongly }) =>
    resultOf(
      'gate',
      system,
      result === 'fail' && gate.expected && !answersWrongly ? 'expected' : result,
      reason,
      printed.directory,
    ),
  ),
  ...(error ? [resultOf('command', 'gameday', 'error', error.message)] : []),
  ...missing,
]);

// A job may call gameday.sh several times.
const resultsFile = join(reports, 'results.json');
const all = sorted([...earlierResults(), ...results]);
writeFileSync(resultsFile, `${JSON.stringify({ version: 1, results: all }, null, 2)}\n`);
writeFileSync(join(reports, 'index.html'), indexPage(all));
writeFileSync(join(reports, 'summary.md'), summaryPage(all, reportOf));
writeFileSync(join(reports, 'comment.md'), commentPage(all, reportOf));
if (process.env.GITHUB_STEP_SUMMARY) appendFileSync(process.env.GITHUB_STEP_SUMMARY, summaryPage(results, reportOf));

// A log is read from its end.
for (const result of results.toReversed()) console.log(inert(logLine(result)));
for (const { warnings } of copies.values()) for (const warning of warnings) console.error(inert(`warning: ${warning}`));
console.error(`index   ${shorter(join(reports, 'index.html'))}`);
process.exitCode = exitCode;

/** @returns {import('./pages.mjs').Result} */
function resultOf(kind, name, result, reason, directory = '') {
  const folder = basename(directory);
  const { record, hasData } = copies.get(folder) ?? {};
  return {
    kind,
    name: oneLine(name),
    result,
    reason: oneLine(reason),
    folder: copies.has(folder) ? folder : undefined,
    report: ['report.html', 'report.md'].find((file) => copies.has(folder) && existsSync(join(reports, folder, file))),
    title: oneLine(record?.scenario.title),
    seconds: record && secondsOf(record),
    repeat: oneLine(record?.repeat),
    hasData,
  };
}

/** The length of a run as its report gives it: without the time to judge it. */
function secondsOf({ phases, startedAt }) {
  const end = phases.findLast(({ name }) => name !== 'judging')?.to ?? startedAt;
  return Math.round((end - startedAt) / 1000);
}

/** The first line, without the characters that would steer a terminal. */
function oneLine(text) {
  return text?.split(/[\r\n]/, 1)[0].replace(/[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, '\ufffd');
}

function sorted(list) {
  return list.toSorted((a, b) => ORDER.indexOf(a.result) - ORDER.indexOf(b.result));
}

function earlierResults() {
  try {
    return [...JSON.parse(readFileSync(resultsFile, 'utf8')).results];
  } catch {
    return [];
  }
}

function reportOf({ folder }) {
  const file = join(reports, folder ?? '', 'report.md');
  return folder !== undefined && existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

function logLine({ name, result, reason }) {
  const line = `${result.toUpperCase()} ${name}${reason ? `: ${reason}` : ''}`;
  const isAnnotated = process.env.GITHUB_ACTIONS && result !== 'pass' && result !== 'skipped';
  return isAnnotated ? `::${exitCode === 0 ? 'warning' : 'error'}::${line.replaceAll('%', '%25')}` : line;
}

/** GitHub's runner takes `##[` anywhere in a line for the start of a command. */
function inert(line) {
  return line.replaceAll('##[', '## [');
}

function shorter(path) {
  const [near, absolute] = [relative('.', path), resolve(path)];
  return near.length < absolute.length ? near : absolute;
}
