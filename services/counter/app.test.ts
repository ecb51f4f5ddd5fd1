import { beforeEach, describe, expect, test } from '@jest/globals';
import type { FastifyInstance } from 'fastify';
import { createMetrics } from '../../basics/metrics.ts';
import { ServiceError } from '../kit/errors.ts';
import { createLogger } from '../kit/logger.ts';
import type { RequestOptions } from '../kit/request_options.ts';
import type { CounterNodeApi } from './api.ts';
import { createCounterApp } from './app.ts';

let app: FastifyInstance;
let values: Map<string, bigint>;
let asked: RequestOptions[];

beforeEach(async () => {
  values = new Map();
  asked = [];
  const node: CounterNodeApi = {
    add: async (name, amount, options) => {
      asked.push(options);
      values.set(name, (values.get(name) ?? 0n) + BigInt(amount));
      return { name, value: values.get(name)!, repeated: false };
    },
    get: (name) => {
      const value = values.get(name);
      if (value === undefined) throw new ServiceError('NOT_FOUND', `there is no counter "${name}"`);
      return { name, value };
    },
    list: ({ limit, after = '' }) => {
      const names = [...values.keys()].sort().filter((name) => name > after);
      const counters = names.slice(0, limit).map((name) => ({ name, value: values.get(name)! }));
      return names.length > limit ? { counters, next: names[limit - 1]! } : { counters };
    },
    status: () => ({ node_id: 1 }) as ReturnType<CounterNodeApi['status']>,
    ready: () => ({ ready: true }),
  };
  app = await createCounterApp({
    config: { nodeId: 1, adminToken: null, requestsMax: 10 },
    node,
    logger: createLogger({ level: 'silent', bindings: {} }),
    metrics: createMetrics({ info: { system: 'counter', node: '1', version: '0' }, runtime: false }),
  });
});

const post = (url: string, payload?: unknown, headers: Record<string, string> = {}) =>
  app.inject({ method: 'POST', url, headers, ...(payload === undefined ? {} : { payload: payload as object }) });

describe('increment and decrement', () => {
  test('by an amount, and by 1 without a body', async () => {
    const first = await post('/counters/visits/increment', { by: 5 }, { 'idempotency-key': 'k' });
    expect([first.statusCode, first.json()]).toEqual([200, { name: 'visits', value: 5, repeated: false }]);
    expect(asked[0]!.idempotencyKey).toBe('k');
    expect((await post('/counters/visits/decrement', { by: 7 })).json().value).toBe(-2);
    expect((await post('/counters/visits/increment')).json().value).toBe(-1);
  });

  test('a value has all its digits, however many', async () => {
    for (let i = 0; i < 3; i++) await post('/counters/big/increment', { by: Number.MAX_SAFE_INTEGER });
    expect((await app.inject('/counters/big')).body).toBe('{"name":"big","value":27021597764222973}');
  });

  test.each([
    [{ by: -1 }, 'body.by = -1: requires a number >= 1'],
    [{ by: 0 }, 'body.by = 0: requires a number >= 1'],
    [{ by: 1.5 }, 'body.by = 1.5: requires an integer'],
    [{ by: 1e300 }, 'requires a number <= 9007199254740991'],
    [{ by: 2 ** 53 }, 'requires a number <= 9007199254740991'],
    [{ by: '7' }, 'body.by = "7": requires an integer'],
    [{ by: null }, 'body.by = null: requires an integer'],
    [{ bye: 1 }, 'body has no field "bye": did you mean "by"?'],
    [[], 'requires an object'],
  ])('refuses %j', async (payload, message) => {
    const response = await post('/counters/c/increment', payload);
    expect([response.statusCode, response.json().error]).toEqual([
      400,
      { code: 'VALIDATION', message: expect.stringContaining(message), definite: true },
    ]);
    expect(values.size).toBe(0);
  });

  test.each(['*', 'a>', '>', 'a b', 'a\n', 'a\u0000', 'é', '.a', '-a', 'x'.repeat(129)])(
    'refuses the name %j, in every route',
    async (name) => {
      const path = `/counters/${encodeURIComponent(name)}`;
      for (const response of [await post(`${path}/increment`, { by: 1 }), await app.inject(path)]) {
        expect([response.statusCode, response.json().error.code]).toEqual([400, 'VALIDATION']);
        expect(response.json().error.message).toContain('path.name = ');
      }
      expect(values.size).toBe(0);
    },
  );

  test('names may have a structure', async () => {
    const name = 'team:7/clicks.today-1_x';
    expect((await post(`/counters/${encodeURIComponent(name)}/increment`)).json().name).toBe(name);
  });
});

test('an unknown counter is 404', async () => {
  const response = await app.inject('/counters/nix');
  expect([response.statusCode, response.json().error.code]).toEqual([404, 'NOT_FOUND']);
});

test('the list goes on where the Link header says', async () => {
  for (const name of ['c', 'a', 'b', 'a:1']) await post(`/counters/${name}/increment`);
  const first = await app.inject('/counters?limit=3');
  expect(first.json().map(({ name }: { name: string }) => name)).toEqual(['a', 'a:1', 'b']);
  expect(first.headers.link).toBe('</counters?limit=3&after=b>; rel="next"');
  const last = await app.inject('/counters?limit=3&after=b');
  expect([last.json(), last.headers.link]).toEqual([[{ name: 'c', value: 1 }], undefined]);
  expect((await app.inject('/counters?limit=0')).json().error.message).toContain('query.limit = 0');
});
