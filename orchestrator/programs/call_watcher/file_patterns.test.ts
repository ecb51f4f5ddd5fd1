import { expect, test } from '@jest/globals';
import { expressionOf, generalise, mergeCounts } from './file_patterns.ts';

const matches = (glob: string | undefined, name: string) => new RegExp(expressionOf(glob)).test(name);

test.each([
  ['wal/*', 'wal/1.log', 'wal/old/1.log'],
  ['**/*.db', 'a.db', 'a.db.tmp'],
  ['**/*.db', 'snap/x/a.db', 'snap/adb'],
  ['./snap/', 'snap', 'snap/a'],
  ['.', '.', 'a'],
  ['{wal,snap/*}/[0-9]?', 'snap/x/1a', 'wal/a1'],
  ['$G/(a)+{', '$G/(a)+{', '$G/aa{'],
])('%s matches %s, and not %s', (glob, name, other) => {
  expect([matches(glob, name), matches(glob, other), matches(undefined, other)]).toEqual([true, false, true]);
});

test.each([
  ['member/wal/0000000000000000-00000000000003e8.wal', 'member/wal/*-*.wal'],
  ['pg_wal/00000001000000000000000A', 'pg_wal/*'],
  ['temp-rewriteaof-bg-4711.aof', 'temp-rewriteaof-bg-*.aof'],
  ['jetstream/$G/streams/S-R3F-aKxWqBce/msgs/12.blk', 'jetstream/$G/streams/S-*-*/msgs/*.blk'],
  ['_js_/S-R3F-LUWMMPVR/peers.idx', '_js_/S-*-*/peers.idx'],
  ['snap/db.tmp123456', 'snap/db.tmp*'],
  ['deadbeef-face-4cab-beef-abcdefabcdef.sst', '*.sst'],
  ['MANIFEST-000005', 'MANIFEST-*'],
  ['!a[x]..b', '?a?x??.b'],
  ['.', '.'],
])('%s is generalised to %s, which matches it', (name, glob) => {
  expect(generalise(name)).toBe(glob);
  expect(matches(glob, name)).toBe(true);
});

test('counts of equal rows are added, and the rarest come first', () => {
  const row = { call: 'fsync', file: 'log', count: 2 } as const;
  const ofStart = { ...row, during: 'start' } as const;
  expect(mergeCounts([row, ofStart, row])).toEqual([ofStart, { ...row, count: 4 }]);
});
