/** The input of every part of `gameday bench counter`. */
import { startCluster } from '../cluster.ts';
import type { Programs } from '../kv/programs.ts';
import type { Plan } from '../plan.ts';

export interface CounterPlan extends Plan {
  readonly programs: Programs;
  /** For `ClusterPlan.tools`. */
  readonly tools: Readonly<Record<string, string>>;
}

/** Starts a NATS server, to whose `address` clients connect, and one counter node, which is idle unless it is asked. */
export async function startServer({ context, registry, manifest, tools }: CounterPlan) {
  const running = await startCluster(context, { registry, manifest, tools, count: 1 });
  const { host, ports } = running.cluster.backing[0]!.place;
  return { ...running, address: `${host}:${ports.client}` };
}
