/** Makes the result of a gate from its record. Pure. */
import { formatInstant } from '../../model/format.ts';
import {
  type Answer,
  type Block,
  OUTCOMES,
  type Part,
  present,
  type ResultDocument,
  type Section,
  type TestCase,
} from '../../print/document.ts';
import type { GateRecord, SystemResult } from '../record.ts';
import { countedFindings, type Status, statusOf } from '../regression/findings.ts';
import { cumulativeDrift, type HistoryEntry } from '../regression/history.ts';
import { ROUTES_SHOWN, resultTables } from './tables.ts';

/** The chart of `report.md` shows at most this many points. */
const CHART_POINTS_MAX = 60;

/** The gravest comes first. */
const VERDICTS: Readonly<Record<Status, Pick<Part, 'outcome' | 'word'>>> = {
  fail: { outcome: 'fail' },
  error: { outcome: 'none', word: 'COULD NOT RUN' },
  inconclusive: { outcome: 'inconclusive' },
  expected: { outcome: 'warning', word: 'EXPECTED' },
  pass: { outcome: 'pass' },
  skipped: { outcome: 'pass', word: 'SKIPPED' },
};

/** By the kind of a finding: its label below the headline, and the name of its test case. */
const NAMES: Readonly<Record<string, readonly [label: string, test: string]>> = {
  alert: ['Measured', 'no regression'],
  threshold: ['Threshold', 'threshold'],
  script: ['Answers', 'the head answers as the base does'],
  load: ['Evidence', 'evidence'],
  change: ['Cause', 'cause'],
  run: ['Gate', 'both versions are measured'],
};

/** @param history the results of the main branch */
export function gateResult(record: GateRecord, history: readonly HistoryEntry[], seconds: number): ResultDocument {
  const { id, sides, startedAt, machine, systems } = record;
  const rank = (found: SystemResult) => Object.keys(VERDICTS).indexOf(statusOf(found, record));
  const answers = systems.toSorted((a, b) => rank(a) - rank(b)).map((found) => answerOf(found, record));
  const [{ name, headline, ...worst } = NO_SYSTEM, ...others] = answers;
  return {
    ...worst,
    id,
    title: `Performance of ${sides.head.name} against ${sides.base.name}`,
    headline: `${name}: ${headline}`,
    findings: others.flatMap(({ outcome, word = OUTCOMES[outcome].word, name, headline, story }) =>
      [`${OUTCOMES[outcome].symbol} ${word} ${name}: ${headline}`, ...story.map(({ text }) => text)].join('; '),
    ),
    parts: answers.map(({ story: _, ...part }) => part),
    facts: [formatInstant(startedAt), machine],
    sections: systems.flatMap((found) => sectionsOf(found, history)),
    tests: {
      name: 'gameday.gate',
      startedAt,
      seconds,
      host: machine,
      properties: { gate: id, base: sides.base.name, head: sides.head.name },
      cases: systems.flatMap((found) => casesOf(found, record)),
    },
  };
}

type SystemAnswer = Part & Answer & { readonly story: readonly { label: string; text: string }[] };

const NO_SYSTEM: SystemAnswer = { ...VERDICTS.skipped, name: 'gate', headline: 'no system was chosen', story: [] };

/** The headline is the finding that has decided, and the others follow it. */
function answerOf(found: SystemResult, record: GateRecord): SystemAnswer {
  const { system, result, findings } = found;
  const status = statusOf(found, record);
  const decisive = findings.find((finding) => finding.result === result) ?? findings[0]!;
  const story = present([
    ...findings.map((finding) => finding !== decisive && { label: NAMES[finding.kind]![0], text: finding.text }),
    status === 'expected' && { label: 'Expected', text: `announced by ${record.expected}` },
  ]);
  return { ...VERDICTS[status], name: system, headline: decisive.text.split('\n', 1)[0]!, story };
}

function sectionsOf(found: SystemResult, history: readonly HistoryEntry[]): Section[] {
  const { system, reason, figures, differences = [], notes = [], routes = [] } = found;
  const unshown =
    routes.length > ROUTES_SHOWN && `the table has ${ROUTES_SHOWN} of the ${routes.length} routes in gate.json`;
  const rows = [
    ...differences.map((text) => ({ label: 'differs', text })),
    ...present([...notes, unshown]).map((text) => ({ label: 'note', text })),
  ];
  const section = (name: string, title: string, blocks: readonly Block[]) =>
    blocks.length > 0 && { id: `${name}-${system}`, title: `${title} ${system}`, isOpen: true, blocks };
  return present([
    section('figures', 'Measurements of', present([...resultTables(found), figures[0] && driftChart(system, history)])),
    section('notes', 'Notes on', rows.length > 0 ? [{ kind: 'rows', rows }] : []),
    // The headline has the first line of an error. The log of a build may follow it.
    section('error', 'The whole message for', reason.includes('\n') ? [{ kind: 'code', text: reason }] : []),
  ]);
}

/** Draws the drift on the main branch. */
function driftChart(system: string, history: readonly HistoryEntry[]): Block | undefined {
  const drifts = cumulativeDrift(history, system, 'cpu').map(({ drift }) => (100 * drift).toFixed(1));
  const points = [0, ...drifts].slice(-CHART_POINTS_MAX);
  if (points.length < 3) return undefined;
  const lines = [
    'xychart-beta',
    `title "${system} on the main branch"`,
    'y-axis "More CPU time per operation, %"',
    `line [${points.join(', ')}]`,
  ];
  return { kind: 'mermaid', lines };
}

/** A finding that only explains another has no case of its own, and is in the details of the others. */
function casesOf(found: SystemResult, record: GateRecord): TestCase[] {
  const { judged = [], explaining } = Object.groupBy(countedFindings(found, record), ({ kind, result }) =>
    result === 'not judged' && kind !== 'run' ? 'explaining' : 'judged',
  );
  const details = explaining?.map(({ text }) => text).join('\n');
  return [...Map.groupBy(judged, ({ kind, subject }) => present([NAMES[kind]![1], subject]).join(' '))].map(
    ([name, alike]) => ({
      name: `${found.system}: ${name}`,
      result: alike[0]!.result,
      message: alike.map(({ text }) => text).join('; '),
      details,
    }),
  );
}
