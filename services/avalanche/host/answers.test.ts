import { expect, test } from '@jest/globals';
import { FRAME_BYTES_MAX, QUEUE_BYTES_MAX } from '../transport/transport.ts';
import { decodeEnvelope, type Envelope, encodeEnvelope } from '../wire/envelope.ts';
import { Samples } from '../wire/testing/samples.ts';
import { Answers, type AnswersParts } from './answers.ts';
import { envelopesIn, Outbox } from './outbox.ts';

const samples = new Samples(5);
const padded = (count: number) => ({
  ...samples.report(),
  tips: [],
  loose: Array(count).fill({ vertex: samples.id(), index: 0 }),
});

test('the largest reports are answered in frames that a link takes', async () => {
  const reports = [padded(7000), padded(250_000), padded(10)];
  const frames: Uint8Array[] = [];
  const outbox = new Outbox({ send: (_, frame) => frames.push(frame) > 0 }, [1]);
  const cache = { find: async () => ({ vertices: [], reports }) };
  await new Answers({ cache, outbox } as unknown as AnswersParts).content([], 1);
  outbox.flush();
  expect(Math.max(...frames.map(({ length }) => length))).toBeLessThan(FRAME_BYTES_MAX);
  expect(frames.flatMap((frame) => [...envelopesIn(frame)])).toHaveLength(3);
});

test('a larger report is malformed', () => {
  const bytes = encodeEnvelope({ type: 'found', vertices: [], reports: [padded(250_001)] });
  expect(() => decodeEnvelope(bytes)).toThrow('a report shows more than 250000');
});

test('the content of a large checkpoint leaves room in the link for its certificate', async () => {
  const vertex = samples.vertex();
  const full = { ...vertex, transactions: Array(32).fill(vertex.transactions[0]) };
  const posted: Envelope[] = [];
  const parts = {
    cache: { find: async () => ({ vertices: [], reports: [] }) },
    tolerantArchive: { vertices: async () => Array(500).fill(full) },
    certificates: { from: async () => [samples.certificate(), samples.certificate()] },
    outbox: { post: (envelope: Envelope) => posted.push(envelope) },
  };
  await new Answers(parts as unknown as AnswersParts).certificates(1, 1);
  expect(posted.length * encodeEnvelope(posted[0]!).length).toBeLessThan(QUEUE_BYTES_MAX);
  expect(posted.at(-1)).toHaveProperty('certificates.length', 1);
});
