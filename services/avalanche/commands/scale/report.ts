/** Writes a report on many runs, and its pictures as files. */
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Markup } from '../../../../basics/markup.ts';
import { type Result, type Block as ResultBlock, writeResult } from '../../../../orchestrator/index.ts';

/** Cells of up to this many characters stay on one line. */
const UNBROKEN_MAX = 14;

export interface Headline {
  readonly result: Result;
  readonly sentence: string;
  readonly reasons: readonly string[];
}

export type Cell = string | { readonly text: string; readonly href: string };

export interface Picture {
  /** The name of its file, without `.svg`. */
  readonly name: string;
  readonly title: string;
  readonly svg: Markup;
}

/** A paragraph, a picture or a table. */
export type Block =
  string | Picture | { readonly head: readonly string[]; readonly rows: readonly (readonly Cell[])[] };

export interface Section {
  readonly title: string;
  readonly blocks: readonly Block[];
}

export interface SummaryReport extends Headline {
  readonly title: string;
  /** What the reader should know about all figures. */
  readonly remark: string;
  readonly sections: readonly Section[];
}

export async function writeSummaryReport(directory: string, report: SummaryReport): Promise<void> {
  const { title, remark, result, sentence, reasons, sections } = report;
  for (const block of sections.flatMap(({ blocks }) => blocks))
    if (typeof block === 'object' && 'svg' in block)
      writeFileSync(join(directory, `${block.name}.svg`), block.svg.text);
  await writeResult(directory, {
    id: basename(directory),
    title,
    outcome: result,
    headline: sentence,
    findings: reasons,
    top: [{ kind: 'text', look: 'note', text: remark }],
    sections: sections.map(({ title, blocks }, place) => {
      return { id: `part-${place}`, title, link: title, isOpen: true, blocks: blocks.map(toResultBlock) };
    }),
  });
}

function toResultBlock(block: Block): ResultBlock {
  if (typeof block === 'string') return { kind: 'text', look: 'lead', text: block };
  if ('svg' in block) return { kind: 'picture', title: block.title, file: `${block.name}.svg`, svg: block.svg.text };
  // Beside a column of long notes, figures would be broken into several lines.
  const whole = (text: string) => (text.length > UNBROKEN_MAX ? text : text.replaceAll(' ', '\u00a0'));
  const cell = (each: Cell) =>
    typeof each === 'string' ? whole(each) : ({ text: whole(each.text), href: each.href, look: 'link' } as const);
  return { kind: 'table', columns: block.head, rows: block.rows.map((row) => row.map(cell)) };
}
