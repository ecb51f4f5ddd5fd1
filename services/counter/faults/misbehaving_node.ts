import { orUndefined } from '../../../basics/or_undefined.ts';
import type { RequestOptions } from '../../kit/request_options.ts';
import type { CounterAnswer, CounterNodeApi } from '../api.ts';
import type { Misbehaviour } from './fault_set.ts';

/** `lose-increments` affects one operation in this many. */
const LOST_ONE_IN = 10;

/** A node that answers some requests wrongly. */
export function misbehaving(node: CounterNodeApi, misbehaves: (how: Misbehaviour) => boolean): CounterNodeApi {
  let operations = 0;
  const add = async (name: string, amount: number, options: RequestOptions): Promise<CounterAnswer> => {
    operations += 1;
    if (misbehaves('lose-increments') && operations % LOST_ONE_IN === 0)
      return { name, value: shownBy(node, name) + BigInt(amount), repeated: false };
    const { deadlineMs, trace } = options;
    return node.add(name, amount, misbehaves('forget-idempotency') ? { deadlineMs, trace } : options);
  };
  return {
    add,
    get: (name) => node.get(name),
    list: (query) => node.list(query),
    status: () => node.status(),
    ready: () => node.ready(),
  };
}

function shownBy(node: CounterNodeApi, name: string): bigint {
  // `get` throws if there is no such counter yet.
  return orUndefined(() => node.get(name).value) ?? 0n;
}
