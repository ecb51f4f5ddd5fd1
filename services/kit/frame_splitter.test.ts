import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from '@jest/globals';
import { MalformedError } from '../../basics/binary.ts';
import { FrameSplitter } from './frame_splitter.ts';

function framed(body: Buffer): Buffer {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(body.length);
  return Buffer.concat([length, body]);
}

test.each([1, 3, 5000, 1e6])('bodies arrive whole when the stream is cut every %i bytes', (size) => {
  const bodies = [0, 1, 5000, 0, 2].map((length, i) => Buffer.alloc(length, i + 1));
  const stream = Buffer.concat(bodies.map(framed));
  const splitter = new FrameSplitter(5000);
  const got: Buffer[] = [];
  for (let at = 0; at < stream.length; at += size) got.push(...splitter.push(stream.subarray(at, at + size)));
  expect(Buffer.concat(got.map(framed)).equals(stream)).toBe(true);
  expect(splitter.pending).toBe(false);
});

test('a body beyond the bound is refused by its length alone', () => {
  const splitter = new FrameSplitter(5000);
  expect([...splitter.push(framed(Buffer.alloc(5000)).subarray(0, 4))]).toEqual([]);
  expect(splitter.pending).toBe(true);
  expect(() => [...new FrameSplitter(4999).push(framed(Buffer.alloc(5000)).subarray(0, 4))]).toThrow(MalformedError);
});

test('a body that comes in single bytes costs little more than its length', () => {
  setFlagsFromString('--expose-gc');
  const collectGarbage: () => void = runInNewContext('gc');
  const memory = () => {
    collectGarbage();
    const { heapUsed, external } = process.memoryUsage();
    return heapUsed + external;
  };
  const splitter = new FrameSplitter(2 ** 20);
  const before = memory();
  for (const byte of framed(Buffer.alloc(2 ** 16)).subarray(0, -1)) [...splitter.push(Buffer.from([byte]))];
  expect(memory() - before).toBeLessThan(2 ** 21);
  expect([...splitter.push(Buffer.alloc(1))]).toHaveLength(1);
});
