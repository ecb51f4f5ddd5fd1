/** One steady load in the simulator. */
import { setImmediate as turn } from 'node:timers/promises';
import type { CostTable } from '../../services/avalanche/model/costs.ts';
import { createSystem } from '../../services/avalanche/model/model.ts';
import type { Hardware } from '../../simulator/cluster/hardware.ts';
import { Machines } from '../../simulator/cluster/machines.ts';
import { PROFILES } from '../../simulator/cluster/profiles.ts';
import { SteadyLoad, startAll } from '../../simulator/cluster/steady.ts';
import type { Mode, Size } from '../../simulator/cluster/types.ts';

export interface Setup extends Size {
  readonly mode: Mode;
  readonly network: string;
  readonly perSecond: number;
  /** The number of clients in addition to that rate. Each sends a transaction when its last one is answered. */
  readonly clients?: number;
  readonly seconds: number;
  /** The duration of a warm-up under the same load, before `seconds`. Its latencies count; its throughput does not. */
  readonly warmUpSeconds?: number;
  /** The time after the load in which the last transactions can finish. */
  readonly drainSeconds: number;
  readonly hardware?: Hardware;
  readonly costs?: CostTable;
  /** The nodes' `--direct-max`. */
  readonly directMax?: number;
}

export async function simulate(setup: Setup, signal: AbortSignal) {
  const { mode, nodes, hostNodes, network, perSecond, seconds, warmUpSeconds = 0 } = setup;
  const machines = new Machines(nodes / hostNodes, PROFILES.get(network)!, 1, setup.hardware);
  const system = createSystem(
    { machines, mode, hostNodes, script: 'avalanche/overload.ts', deadlineUs: 30e6, misbehaviours: [] },
    setup.costs,
    setup.directMax,
  );
  const { links, resources } = machines;
  const load = new SteadyLoad(machines, system);
  const pass = async (length: number, rate: number) => {
    for (let second = 0; second < length; second++) {
      load.second(rate);
      await turn();
      signal.throwIfAborted();
    }
  };
  const counts = () => ({
    served: load.served,
    messages: links.messages,
    bytes: links.bytes,
    busyUs: resources.partUs.reduce((sum, us) => sum + us, resources.threadsUs),
  });
  startAll(machines, system);
  load.keepBusy(setup.clients ?? 0, machines.now + 1e6 * (warmUpSeconds + seconds));
  await pass(warmUpSeconds, perSecond);
  const begunMs = performance.now();
  const before = counts();
  await pass(seconds, perSecond);
  const after = counts();
  const during = {
    wallSeconds: (performance.now() - begunMs) / 1000,
    served: after.served - before.served,
    messages: after.messages - before.messages,
    bytes: after.bytes - before.bytes,
    /** In use by all processes. */
    cores: (after.busyUs - before.busyUs) / 1e6 / seconds,
  };
  await pass(setup.drainSeconds, 0);
  return { ...during, ...system.figures() };
}
