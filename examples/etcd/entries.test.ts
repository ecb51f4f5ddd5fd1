import { expect, test } from '@jest/globals';
import { hashOfKeys } from './entries.ts';
import { type Ask, Refusal } from './gateway.ts';

/** A member of etcd 3.5.2 with one key. It answers only for its own copy. */
function member(entry: object, status = 404): Ask {
  return async <Answer>(call: string, { serializable }: { serializable?: boolean }) => {
    if (call !== 'kv/range' || !serializable) throw new Refusal(call, status, 'no');
    const kvs = [{ key: 'YQ==', value: 'dg==', create_revision: '2', mod_revision: '5', version: '3', ...entry }];
    return { header: { revision: '5' }, kvs } as Answer;
  };
}

test('without the route for a hash, the keys are read, and a skipped write shows although it was overwritten', async () => {
  const whole = await hashOfKeys(member({}));
  expect(whole.revision).toBe(5);
  expect(await hashOfKeys(member({}))).toEqual(whole);
  expect((await hashOfKeys(member({ version: '2' }))).hash).not.toBe(whole.hash);
});

test('any other refusal is no reason to hash in another way than the other members', async () => {
  await expect(hashOfKeys(member({}, 503))).rejects.toThrow('503');
});

test('a page that is too large for the gateway is asked for in smaller ones', async () => {
  const takes = (entries: number): Ask => {
    return (call, request: { limit?: number }) =>
      request.limit! > entries
        ? Promise.reject(new Refusal(call, 429, 'grpc: received message larger than max'))
        : member({})(call, request);
  };
  expect(await hashOfKeys(takes(20))).toEqual(await hashOfKeys(member({})));
  await expect(hashOfKeys(takes(0))).rejects.toThrow('larger than max');
});
