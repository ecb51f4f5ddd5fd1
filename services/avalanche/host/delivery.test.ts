import { expect, test } from '@jest/globals';
import { FRAME_BYTES_MAX } from '../transport/transport.ts';
import { type Envelope, encodeEnvelope } from '../wire/envelope.ts';
import { Samples } from '../wire/testing/samples.ts';
import { Delivery, type DeliveryParts } from './delivery.ts';

test('a process that is many views behind gets the ballots of the first views, in a frame that a link takes', () => {
  const posted: Envelope[] = [];
  const parts = { process: 0, processes: 2, hostNodes: 1, post: (envelope: Envelope) => posted.push(envelope) };
  const skip = new Samples(5).ballot('skip');
  const ballots = Array.from({ length: 4000 }, (_, i) => ({ ...skip, view: Math.floor(i / 400) }));
  const sent = { from: [0], to: [1], message: { type: 'ballots', ballots } } as const;
  new Delivery(parts as unknown as DeliveryParts).send([sent], null);
  expect(encodeEnvelope(posted[0]!).length).toBeLessThan(FRAME_BYTES_MAX);
  expect(posted[0]).toHaveProperty('message.ballots.length', 3 * 400);
});
