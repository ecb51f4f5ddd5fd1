/** Prints the result of an invented run, for tests. */
import { html } from '../../../basics/markup.ts';
import { createColors } from '../../../basics/text_stream.ts';
import type { Block, Optional, ResultDocument } from '../../print/document.ts';
import { present } from '../../print/document.ts';
import { printJunit } from '../../print/junit.ts';
import { printMarkdown } from '../../print/markdown.ts';
import { renderBlocks } from '../../print/page/blocks.ts';
import type { PageAssets } from '../../print/page/frame.ts';
import { printPage } from '../../print/page/page.ts';
import { printTerminal } from '../../print/terminal.ts';
import type { PageInput } from '../result/input.ts';
import { resultOfRun } from '../result/run.ts';

type Given = Pick<PageInput, 'record'> & Partial<PageInput>;

export const inputOf = (given: Given): PageInput => ({ panels: null, load: null, runbooks: new Map(), ...given });
export const resultOf = (given: Given) => resultOfRun(inputOf(given));
export const markdownOf = (given: Given) => printMarkdown(resultOf(given));
export const junitOf = (record: Given['record']) => printJunit(resultOf({ record }));

export function pageOf(given: Given, assets: PageAssets = { script: '', style: '' }): string {
  return printPage(resultOf(given), assets);
}

export function screenOf(result: ResultDocument, width = 120): string {
  return printTerminal(result, { width, colors: createColors(false) });
}

export function htmlOf(blocks: readonly Optional<Block>[]): string {
  return html`${renderBlocks(present(blocks), { charts: {}, data: [], packs: [] })}`.text;
}
