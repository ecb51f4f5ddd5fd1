/**
 * docs/reference/manifest.md, from the doc comments in api/. The first paragraph of a field's comment goes into the table,
 * with its tags `@defaultValue` and `@see`. Further paragraphs go below the table, under the field's name. Only editors
 * show `@remarks`.
 */
import { posix } from 'node:path';
import { type Field, manifestFields } from './manifest_fields.ts';
import { code, page, table } from './markdown.ts';

/** The headings, each by the first field below it. */
const HEADINGS: Readonly<Record<string, string>> = {
  version: 'The system',
  start: 'Starting nodes',
  paths: 'Health, metrics and roles',
  faults: 'Faults',
  checkers: 'Correctness and versions',
  tools: 'Load and commands',
  files: 'Files',
};

const INTRODUCTION =
  'Every field of `system.ts`. A linked field has more on another page, and [Describe a system](systems.md) has examples.';

export function manifestPage(): string {
  const fields = manifestFields();
  const starts = fields.flatMap(({ path }, index) => (Object.hasOwn(HEADINGS, path) ? [index] : []));
  const sections = starts.map((start, place) => fields.slice(start, starts[place + 1]));
  return page('Manifest fields', 'the doc comments in api/', [
    INTRODUCTION,
    ...sections.flatMap((section) => [
      `## ${HEADINGS[section[0]!.path]}`,
      table(['Field', 'Type', 'Meaning'], section.map(row)),
      ...section.flatMap(notes),
    ]),
  ]);
}

function row(field: Field): string[] {
  const { path, type, isRequired, see } = field;
  const [summary = '', ...further] = paragraphsOf(field);
  if (summary === '') throw new Error(`the manifest's field ${path} has no doc comment: add one in api/`);
  const meaning = [
    isRequired && '**Required.**',
    summary,
    field.default && `Default: ${field.default}.`,
    further.length > 0 && `[Notes](#${path.toLowerCase().replaceAll('.', '')})`,
  ];
  const name = see === undefined ? code(path) : `[${code(path)}](${posix.relative('docs/reference', see)})`;
  return [name, type, meaning.filter(Boolean).join(' ').replaceAll('\n', ' ')];
}

function notes(field: Field): string[] {
  const further = paragraphsOf(field).slice(1);
  return further.length === 0 ? [] : [`### ${code(field.path)}`, ...further];
}

function paragraphsOf({ comment }: Field): string[] {
  return comment.split('\n\n');
}
