import { expect, test } from '@jest/globals';
import type { Message } from '../core/types.ts';
import { decodeEnvelope, encodeEnvelope } from './envelope.ts';

const encode = (message: Message) => encodeEnvelope({ type: 'messages', from: [1], message });

test('a question and its answer are as short as they can be: most of what is sent is that', () => {
  const vertices = ['ab'.repeat(32), 'cd'.repeat(32)];
  expect(encode({ type: 'query', poll: 5, vertices })).toHaveLength(7 + 2 * 32);
  expect(encode({ type: 'votes', poll: 5, preferred: [3, 0] })).toHaveLength(6 + 2);
});

test('votes for more transactions than a vertex has are refused', () => {
  const bytes = encode({ type: 'votes', poll: 1, preferred: [-1] });
  bytes[bytes.length - 1]! += 16;
  expect(() => decodeEnvelope(bytes)).toThrow('more bits than a vertex has transactions');
});
