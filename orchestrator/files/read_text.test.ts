import { expect, test } from '@jest/globals';
import { decodeText } from './read_text.ts';

const TEXT = 'title: Für alle\nid: x\n';
const little = Buffer.from(TEXT, 'utf16le');

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16, as Notepad saves it', Buffer.concat([Buffer.from([0xff, 0xfe]), little])],
  ['UTF-16 without a byte order mark', little],
  ['UTF-16 in the other order', Buffer.concat([Buffer.from([0xfe, 0xff]), Buffer.from(little).swap16()])],
  ['the same without a byte order mark', Buffer.from(little).swap16()],
])('reads %s', (_, bytes) => expect(decodeText(bytes)).toBe(TEXT));

test('an empty file is empty', () => expect(decodeText(Buffer.alloc(0))).toBe(''));

test('another encoding is refused with its line', () => {
  expect(() => decodeText(Buffer.from(`id: x\n${TEXT}`, 'latin1'))).toThrow(
    expect.objectContaining({
      details: expect.objectContaining({ line: 2 }),
      message: expect.stringContaining('save the file as UTF-8'),
    }),
  );
});
