import { join } from 'node:path';
import { until } from '../../../basics/until.ts';
import { type Flags, NodeProcess, type Variables } from '../../kit/testing/node_process.ts';
import type { CounterNodeStatus } from '../api.ts';

/** A real `counter_node`. */
export class CounterProcess extends NodeProcess {
  constructor(flags: Flags, environment: Variables = {}) {
    super(join(import.meta.dirname, '../main.ts'), flags, environment);
  }

  async status(): Promise<CounterNodeStatus> {
    return (await (await fetch(`${this.url}/status`)).json()) as CounterNodeStatus;
  }

  /** The answer's status and body. */
  async add(name: string, amount: number, headers: Readonly<Record<string, string>> = {}) {
    const verb = amount > 0 ? 'increment' : 'decrement';
    const response = await fetch(`${this.url}/counters/${name}/${verb}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify({ by: Math.abs(amount) }),
    });
    const body = (await response.json()) as {
      value?: number;
      repeated?: boolean;
      error?: { code: string; message: string };
    };
    return { status: response.status, ...body };
  }

  async value(name: string): Promise<number | undefined> {
    const response = await fetch(`${this.url}/counters/${name}`);
    return ((await response.json()) as { value?: number }).value;
  }
}

/** Resolves when the node shows the value. */
export async function sees(node: CounterProcess, name: string, value: number): Promise<void> {
  let last: number | undefined;
  const showsValue = async () => {
    last = await node.value(name);
    return last === value;
  };
  await until(showsValue, { what: () => `${value} at ${node.url}, last ${last},` });
}
