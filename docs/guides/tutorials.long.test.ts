// @needs fast-machine

/**
 * The guides, carried out: every file is written, every change made and every command run in the order in which a guide has them, and
 * what it shows as output has to be there.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { type Block, blocksOf, missingLine, Reader } from '../testing/reader.ts';

/** From this heading on, a guide runs a program of conda-forge. */
const PART_WITH_CONDA = /^## A server and its driver$/m;
const GUIDE_MS = 15 * 60_000;

/** Replaces, exactly once, the lines without `+` by the lines without `-`. */
function changed(text: string, diff: string): string {
  const side = (sign: '+' | '-') =>
    diff
      .split('\n')
      .filter((line) => !line.startsWith(sign))
      .map((line) => `${line.slice(1)}\n`)
      .join('');
  const before = side('+');
  const after = side('-');
  expect(text.split(before)).toHaveLength(2);
  return text.replace(before, () => after);
}

async function carryOut(reader: Reader, blocks: readonly Block[]): Promise<void> {
  for (const { language, title, text, shown } of blocks) {
    if (title !== undefined) reader.write(title, language === 'diff' ? changed(reader.read(title), text) : `${text}\n`);
    if (language !== 'bash') continue;
    const { code, output } = await reader.run(text);
    const missing = missingLine(output, shown);
    // The whole output, which no comparison would show.
    if (code !== 0) throw new Error(`ended with ${code}:\n${text}\n${output}`);
    if (missing !== undefined) throw new Error(`the output lacks the line "${missing}":\n${text}\n${output}`);
  }
}

describe.each(['your-own-system.md', 'template.md'])('%s', (page) => {
  const guide = readFileSync(join(import.meta.dirname, page), 'utf8');
  const blocks = blocksOf(guide);
  const reader = new Reader();
  afterAll(() => reader.remove());

  test('says of each block what it is', () => {
    const unclear = blocks.filter(
      ({ language, title }) => !['bash', 'text', ''].includes(language) && title === undefined,
    );
    expect(unclear).toEqual([]);
    expect(blocks.filter(({ language }) => language === 'sh' || language === 'console')).toEqual([]);
  });

  test('shows no command in its text that is not run', () => {
    const commands = blocks.filter(({ language }) => language === 'bash').map(({ text }) => text);
    const prose = guide.replaceAll(/^```[\s\S]*?^```/gm, '');
    // A name alone says which command is meant; with more than that somebody will type it.
    const spans = [...prose.matchAll(/`([^`\n]+)`/g)].map(([, span]) => span!);
    const typed = spans.filter((span) => /^(gameday|npm|npx|promtool|curl) \S+ ./.test(span));
    expect(typed.filter((command) => !commands.some((text) => text.includes(command)))).toEqual([]);
  });

  const [plain = '', withConda] = guide.split(PART_WITH_CONDA);
  test('does what it says from the start', () => carryOut(reader, blocksOf(plain)), GUIDE_MS);
  if (withConda !== undefined)
    test('does what it says of a server', () => carryOut(reader, blocksOf(withConda)), GUIDE_MS);
});
