/** Shows where in its expression an alert cannot fire, as lines for the terminal, Markdown and JUnit. */

import { counted } from '../../basics/counted.ts';
import { asCodeBlock, asWritten } from '../../basics/markdown_text.ts';
import { printableLine } from '../../basics/printable.ts';
import type { RunRecord } from '../model/record.ts';
import type { DeadEnd } from '../model/verdict.ts';

const LABEL_WIDTH = 7;
const MARKDOWN_WIDTH = 100;

/** What each side has, and the mend. */
export function deadEndFacts({ sides, mended, wouldHold }: DeadEnd): [label: string, text: string][] {
  const facts = Object.entries(sides ?? {}).map(([side, { series, example }]): [string, string] => {
    const labels = Object.entries(example).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    return [side, `${counted(series, 'series', 'series')}${series === 1 ? ':' : ', such as'} {${labels.join(', ')}}`];
  });
  if (mended !== undefined) facts.push(['try', mended.replaceAll(/\s+/g, ' ')]);
  if (wouldHold !== undefined)
    facts.push([
      '',
      `with this fix, the condition ${wouldHold ? 'was true' : 'can be evaluated, and was false'} in this run`,
    ]);
  return facts;
}

export function deadEndTitle(alert: string, { recordingRule }: DeadEnd): string {
  return `Where ${alert} cannot fire${recordingRule === undefined ? '' : `, in the recording rule ${recordingRule}`}`;
}

/** Returns the expression with carets under the place, and the facts. */
export function deadEndLines(deadEnd: DeadEnd, width = Number.POSITIVE_INFINITY): string[] {
  const [before, part, after] = [deadEnd.before.trimStart(), deadEnd.part, deadEnd.after.trimEnd()].map((text) =>
    text.split(/\r?\n/).map(printableLine).join('\n'),
  ) as [string, string, string];
  const carets = (before.replaceAll(/[^\n]/g, ' ') + part.replaceAll(/[^\n]/g, '^')).split('\n');
  const marked = (before + part + after).split('\n').flatMap((line, place) => {
    const under = cut(carets[place] ?? '', width);
    return cut(line, width).flatMap((piece, i) => (under[i]?.includes('^') ? [piece, under[i]] : [piece]));
  });
  return [...marked, ...deadEndFacts(deadEnd).map(([label, text]) => label.padEnd(LABEL_WIDTH) + printableLine(text))];
}

function cut(line: string, width: number): string[] {
  if (line.length <= width) return [line];
  return Array.from({ length: Math.ceil(line.length / width) }, (_, i) => line.slice(i * width, (i + 1) * width));
}

/** The dead end of each alert, once even if it has several criteria. */
export function deadEndsOf({ verdict }: RunRecord): [alert: string, DeadEnd][] {
  return [...new Map(verdict?.criteria.flatMap(({ alert, deadEnd }) => (deadEnd ? [[alert, deadEnd] as const] : [])))];
}

export function deadEndsMarkdown(record: RunRecord): string[] {
  return deadEndsOf(record).flatMap(([alert, deadEnd]) => [
    '',
    `**${asWritten(deadEndTitle(alert, deadEnd))}**`,
    '',
    ...asCodeBlock(deadEndLines(deadEnd, MARKDOWN_WIDTH).join('\n')),
  ]);
}
