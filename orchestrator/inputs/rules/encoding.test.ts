import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { readRuleSources } from './rule_set.ts';

const TEXT = 'title: Für alle\nid: x\n';
const little = Buffer.from(TEXT, 'utf16le');

test('rule files may be UTF-16, and another encoding is reported with its line', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'gameday-text-'));
  try {
    const [rules, other] = ['a.yml', 'b.yml'].map((name) => join(directory, name));
    writeFileSync(rules!, Buffer.concat([Buffer.from([0xff, 0xfe]), little]));
    writeFileSync(other!, Buffer.from(TEXT, 'latin1'));
    expect(await readRuleSources([rules!])).toEqual([{ name: rules, text: TEXT }]);
    expect(await readRuleSources([other!])).toEqual([
      {
        name: other,
        text: expect.stringContaining('id: x'),
        unread: expect.objectContaining({ details: expect.objectContaining({ line: 1 }) }),
      },
    ]);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
