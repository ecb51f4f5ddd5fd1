// Reads what a command printed with --json, and does what gameday.sh promises. Plain JavaScript for any supported Node.
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { json } from 'node:stream/consumers';

const KEPT = ['report.html', 'report.md', 'junit.xml', 'gate.json', 'logs'];
const reports = process.argv[2];

const printed = await json(process.stdin).catch(() => ({
  exitCode: 4,
  error: { message: 'it ended without a result' },
}));
const { exitCode, error, runs = [], drills = [], record: gate } = printed;

/** @type {[name: string, result: string, reason?: string][]} */
const results = [
  ...runs.map(({ record: { scenario, verdict, error } }) => [
    scenario.id,
    verdict?.result ?? 'error',
    error?.message ?? verdict?.reasons[0],
  ]),
  ...drills.map(({ alert, result, reason }) => [alert, result, reason]),
  ...(gate?.systems ?? []).map(({ system, result, reason }) => [
    system,
    result === 'fail' && gate.expected ? 'expected' : result,
    reason,
  ]),
  ...(error ? [['gameday', 'error', error.message]] : []),
];
const lines = results.map(([name, result, reason]) => {
  const line = `${result.toUpperCase()} ${name}${reason ? `: ${reason.split(/[\r\n]/, 1)[0]}` : ''}`;
  const isAnnotated = process.env.GITHUB_ACTIONS && result !== 'pass' && result !== 'skipped';
  console.log(isAnnotated ? `::${exitCode === 0 ? 'warning' : 'error'}::${line.replaceAll('%', '%25')}` : line);
  return line;
});

mkdirSync(reports, { recursive: true });
const pages = [];
for (const directory of printed.directories ?? (gate ? [printed] : runs).map((each) => each.directory))
  for (const name of KEPT.filter((each) => existsSync(join(directory, each)))) {
    cpSync(join(directory, name), join(reports, basename(directory), name), { recursive: true });
    if (name === 'report.md') pages.push(readFileSync(join(directory, name), 'utf8'));
  }
const summary = pages.length > 0 && drills.length === 0 ? pages.join('\n') : ['```', ...lines, '```'].join('\n');
for (const file of [join(reports, 'summary.md'), process.env.GITHUB_STEP_SUMMARY])
  if (file) appendFileSync(file, `${summary}\n\n`);
process.exitCode = exitCode;
