/** Writes a result into a folder in every format, and reads it again. */
import { join } from 'node:path';
import { jsonOrUndefined } from '../../basics/or_undefined.ts';
import { mask } from '../../basics/secrets/mask.ts';
import { replaceFile } from '../files/replace_file.ts';
import { RUN_FILES } from '../model/record.ts';
import { type Placed, type ResultDocument, TEXTS } from '../print/document.ts';
import { printJunit } from '../print/junit.ts';
import { printMarkdown } from '../print/markdown.ts';
import { loadAssets } from '../print/page/frame.ts';
import { printPage } from '../print/page/page.ts';

export type ResultFiles = Readonly<Record<'page' | 'markdown' | 'junit' | 'json', string>>;

const REPORT_FILES: ResultFiles = {
  page: RUN_FILES.reportHtml,
  markdown: RUN_FILES.reportMarkdown,
  junit: RUN_FILES.junit,
  json: RUN_FILES.result,
};

/** The result of a command with several runs lies beside the reports of the first. */
export const OVERVIEW_FILES: ResultFiles = {
  page: RUN_FILES.overview,
  markdown: 'overview.md',
  junit: 'overview.xml',
  json: 'overview.json',
};

/** Masks the result, and writes it. Returns the path of the page. */
export async function writeResult(directory: string, result: ResultDocument, files = REPORT_FILES): Promise<string> {
  return writeMaskedResult(directory, mask(result), files);
}

/** For a result with compressed logs, which were masked before they were compressed. */
export async function writeMaskedResult(directory: string, result: ResultDocument, files = REPORT_FILES) {
  const { tests } = result;
  const forTexts = <Item extends Placed>(items: readonly Item[] = []) =>
    items.filter(({ formats = TEXTS }) => formats.some((format) => format !== 'page'));
  const brief = { ...result, axis: undefined, top: forTexts(result.top), sections: forTexts(result.sections) };
  const withoutPageParts = (key: string, value: unknown) =>
    key === 'blocks' ? forTexts(value as Placed[]) : key === 'more' ? [] : value;
  replaceFile(join(directory, files.json), `${JSON.stringify(brief, withoutPageParts)}\n`);
  if (tests !== undefined) replaceFile(join(directory, files.junit), printJunit({ ...result, tests }));
  replaceFile(join(directory, files.markdown), printMarkdown(result));
  const page = join(directory, files.page);
  replaceFile(page, printPage(result, await loadAssets()));
  return page;
}

/** Returns the result without what only the page draws; undefined if none was written. */
export function readResult(directory: string, files = REPORT_FILES): ResultDocument | undefined {
  return jsonOrUndefined<ResultDocument>(join(directory, files.json));
}
