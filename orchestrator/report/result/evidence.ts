/** What a run has tested, the details of why it did not pass, and what its checkers found. */
import { counted } from '../../../basics/counted.ts';
import type { Examples } from '../../../checkers/index.ts';
import { EVIDENCE_TITLES } from '../../model/evidence.ts';
import type { Reason } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import {
  type Block,
  badge,
  OUTCOMES,
  PAGE,
  present,
  REPORTS,
  type Row,
  type Section,
  TERMINAL,
} from '../../print/document.ts';
import { checkerExamples, checkerRows, lateWritesNote } from '../checkers.ts';
import { outcomeOf, type ReportInput } from '../input.ts';
import { whatWasTested } from '../tested.ts';

/** The number of drawings that are not folded away. Each takes a quarter of a screen, and most look alike. */
const DRAWN_OPEN = 3;

/** Lists the evidence that was found. What is missing is among the reasons. */
export function evidenceSection(record: RunRecord): Section | false {
  const evidence = whatWasTested(record).map(({ kind, result, findings }) => ({
    kind,
    result,
    found: findings.filter((finding) => finding.result === 'pass'),
    title: `${OUTCOMES[result].symbol} ${EVIDENCE_TITLES[kind]}`,
  }));
  const rows = evidence.flatMap(({ kind, result, found }) => {
    const texts = [...found.flatMap(({ text, isDetail }) => (isDetail ? [] : text)), result !== 'pass' && 'see below'];
    const [first = '', ...rest] = present(texts);
    const head: Row = { label: `${OUTCOMES[result].symbol} ${kind}`, text: first, mark: result };
    return [head, ...rest.map((text) => ({ label: '', text }))];
  });
  const items = evidence.map(({ kind, result, found }) => ({
    text: badge(result, EVIDENCE_TITLES[kind]),
    items: present([...found.map(({ text }) => text), result !== 'pass' && 'see above']),
  }));
  return (
    evidence.length > 0 && {
      id: 'evidence',
      title: 'What was tested',
      link: 'What was tested',
      gist: evidence.map(({ title }) => title).join(' · '),
      isOpen: outcomeOf(record) === 'pass',
      blocks: [
        { kind: 'rows', rows, formats: TERMINAL },
        { kind: 'list', items, formats: REPORTS },
      ],
    }
  );
}

/** The reports have the reasons of the alerts among the criteria. */
export function detailsSection(details: readonly Reason[]): Section | false {
  const others = details.filter(({ criterion }) => criterion === undefined);
  return (
    details.length > 0 && {
      id: 'details',
      title: 'Details',
      isOpen: true,
      formats: others.length === 0 ? TERMINAL : undefined,
      blocks: [
        { kind: 'list', items: details.map(({ text }) => text), formats: TERMINAL },
        { kind: 'list', items: others.map(({ result, text }) => [badge(result, ''), ` ${text}`]), formats: REPORTS },
      ],
    }
  );
}

export function checkersSection({ record, figures }: ReportInput): Section | false {
  const { checkers } = record;
  if (checkers === undefined) return false;
  const checked = checkerRows(checkers);
  const rows = checked.map(({ name, result, text }) => [name, badge(result), { cell: text, more: [] }]);
  const note = lateWritesNote(record, figures);
  const lead =
    'Computed after the load from everything that the clients did and saw. Alert rules on these results decide the verdict.';
  return {
    id: 'checkers',
    title: 'Correctness',
    link: 'Correctness',
    gist: checked.map(({ name, result }) => `${OUTCOMES[result].symbol} ${name}`).join(' · '),
    isOpen: checked.some(({ result }) => result !== 'pass'),
    formats: REPORTS,
    blocks: present<Block>([
      { kind: 'text', look: 'lead', text: lead, formats: PAGE },
      { kind: 'table', columns: ['Checker', 'Result', 'What it found'], rows },
      note !== undefined && { kind: 'text', look: 'note', text: note },
      ...checkerExamples(checkers).map(examplesBlock),
    ]),
  };
}

function examplesBlock({ title, items, total, more = (count) => `${count} more` }: Examples): Block {
  const drawn = items.flatMap((example): Block[] =>
    typeof example === 'string' ? [] : [{ kind: 'example', example }],
  );
  const folded = drawn.slice(DRAWN_OPEN);
  const blocks = present<Block>([
    { kind: 'list', items: items.filter((item) => typeof item === 'string'), formats: PAGE },
    ...drawn.slice(0, DRAWN_OPEN),
    folded.length > 0 && {
      kind: 'group',
      look: 'fold',
      title: counted(folded.length, 'more drawing'),
      blocks: folded,
      formats: PAGE,
    },
    total > items.length && { kind: 'text', text: `… and ${more(total - items.length)}.`, formats: PAGE },
  ]);
  return { kind: 'group', look: 'plain', title, blocks };
}
