/** Times the set-up of a network, a cut into halves and its heal, and prints the times. `network.ts` starts it in a namespace. */

import { NamespaceNetwork } from '../../orchestrator/backends/processes/network/namespaces.ts';
import { networkFaults } from '../../orchestrator/faults/network/faults.ts';
import { NodeNetwork } from '../../orchestrator/programs/namespaces/node_network.ts';

export type Times = Readonly<Record<'set_up' | 'cut' | 'heal', number>>;

async function timed<T>(work: () => Promise<T>): Promise<[T, number]> {
  const begunMs = performance.now();
  return [await work(), performance.now() - begunMs];
}

const count = Number(process.argv[2]);
const positions = Array.from({ length: count }, (_, position) => position);
const groups = [positions.slice(0, count / 2), positions.slice(count / 2)];
const strike = { name: 'cut', nodes: [], groups, parameters: {}, seed: 0, signal: new AbortController().signal };

const [network, setUpMs] = await timed(() => NodeNetwork.create(count));
const { partition } = networkFaults(new NamespaceNetwork(network), count);
const [heal, cutMs] = await timed(() => partition.inject({ ...strike, struck() {}, note() {} }));
const [, healMs] = await timed(heal);
await network.close();
process.stdout.write(JSON.stringify({ set_up: setUpMs, cut: cutMs, heal: healMs } satisfies Times));
