import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { readText } from './read_text.ts';

const TEXT = 'title: Für alle\nid: x\n';
const little = Buffer.from(TEXT, 'utf16le');
const folder = mkdtempSync(join(tmpdir(), 'read-text-'));
afterAll(() => rmSync(folder, { recursive: true }));

function read(bytes: Buffer): string {
  writeFileSync(join(folder, 'file'), bytes);
  return readText(join(folder, 'file'));
}

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16, as Notepad saves it', Buffer.concat([Buffer.from([0xff, 0xfe]), little])],
  ['UTF-16 in the other order', Buffer.concat([Buffer.from([0xfe, 0xff]), Buffer.from(little).swap16()])],
])('reads %s', (_, bytes) => expect(read(bytes)).toBe(TEXT));

test.each(['', 'a replacement character: \ufffd'])('reads %j', (text) => expect(read(Buffer.from(text))).toBe(text));

test.each([
  ['Latin-1', Buffer.from(`id: x\n${TEXT}`, 'latin1'), 2],
  ['UTF-16 without a byte order mark', Buffer.from('id: x\n', 'utf16le'), 1],
  ['the same with an umlaut', little, 1],
])('%s is refused with its line', (_, bytes, line) => {
  expect(() => read(bytes)).toThrow(
    expect.objectContaining({
      details: expect.objectContaining({ line }),
      message: expect.stringContaining('save the file as UTF-8'),
    }),
  );
});
