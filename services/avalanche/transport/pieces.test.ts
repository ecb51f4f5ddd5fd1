import { expect, test } from '@jest/globals';
import { PieceReader, PieceWriter } from './pieces.ts';

test('whichever pieces are lost, exactly the complete frames arrive', () => {
  const writer = new PieceWriter(14);
  const frames = ['abcde', 'vwxyz'];
  const pieces = frames.flatMap((frame) => [...writer.split(Buffer.from(frame))]);
  expect(pieces).toHaveLength(6);
  for (let kept = 0; kept < 64; kept++) {
    const reader = new PieceReader();
    const read = pieces.filter((_, i) => (kept >> i) & 1).flatMap((piece) => reader.read(piece)?.toString() ?? []);
    expect(read).toEqual(frames.filter((_, i) => ((kept >> (3 * i)) & 7) === 7));
  }
});
