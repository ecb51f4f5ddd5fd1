/** Shows where in its expression an alert cannot fire. */
import { counted } from '../../../basics/counted.ts';
import type { RunRecord } from '../../model/record.ts';
import type { DeadEnd } from '../../model/verdict.ts';
import { type Block, type Section, TEXTS, type Text } from '../../print/document.ts';

const LABEL_WIDTH = 7;

/** Each alert has one, even if it has several criteria. The page shows the place beside the criterion. */
export function deadEndSections({ verdict }: RunRecord): Section[] {
  const byAlert = new Map(
    verdict?.criteria.flatMap(({ alert, deadEnd }) => (deadEnd ? [[alert, deadEnd] as const] : [])),
  );
  return [...byAlert].map(([alert, deadEnd]) => ({
    id: 'dead-end',
    title: `Where ${alert} cannot fire${deadEnd.recordingRule ? `, in the recording rule ${deadEnd.recordingRule}` : ''}`,
    formats: TEXTS,
    blocks: deadEndBlocks(deadEnd),
  }));
}

export function deadEndBlocks(deadEnd: DeadEnd): Block[] {
  return deadEndCode(deadEnd).map((text) => ({ kind: 'code', text }));
}

/** Returns the expression with its place marked, and then what each side has, and the fix. */
export function deadEndCode({ before, part, after, sides, mended, wouldHold }: DeadEnd): Text[] {
  const facts = Object.entries(sides ?? {}).map(([side, { series, example }]) => {
    const labels = Object.entries(example).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    return [side, `${counted(series, 'series', 'series')}${series === 1 ? ':' : ', such as'} {${labels.join(', ')}}`];
  });
  if (mended !== undefined) facts.push(['try', mended.replaceAll(/\s+/g, ' ')]);
  const result = wouldHold ? 'was true' : 'can be evaluated, and was false';
  if (wouldHold !== undefined) facts.push(['', `with this fix, the condition ${result} in this run`]);
  const lines = facts.map(([label, text]) => label!.padEnd(LABEL_WIDTH) + text);
  return [
    [before.trimStart(), { text: part, look: 'marked' }, after.trimEnd()],
    ...(lines.length > 0 ? [lines.join('\n')] : []),
  ];
}
