/** The network of a run whose members share the machine's loopback. Proxies carry their links, and nftables loses packets for them. */

import { join } from 'node:path';
import type { Lift, LinkRule, Network } from '../../../members/network.ts';
import type { Cluster, ClusterOptions } from '../../../members/types.ts';
import { GamedayError } from '../../../model/error.ts';
import { type DialledLink, dialledLinks } from '../../../model/links.ts';
import { systemProgram } from '../../../programs/namespaces/system_programs.ts';
import { dropAtRandom, loadTables, loopbackLossAvailable } from '../../../programs/nftables.ts';
import { Child } from '../../../programs/process/child.ts';
import { exitText } from '../../../programs/process/exit_status.ts';
import { startToxiproxy, type Toxiproxy } from '../../../programs/toxiproxy.ts';
import type { ClusterDriver } from '../../../run/index.ts';
import { ProxyNetwork } from './proxies.ts';

type Options = Pick<ClusterOptions, 'manifest' | 'registry' | 'home' | 'logDirectory'>;

const STOP_MS_MAX = 3000;
/** Deletes a table when the shell ends. The process registry can end it even after the orchestrator was killed. */
const DELETE_AT_END = `trap '"$0" delete table inet "$1"' EXIT; trap 'exit 0' TERM INT HUP; while :; do sleep 1; done`;

/** Returns a driver that gives the members of `driver` their network on loopback. */
export function onLoopback(driver: ClusterDriver, hasProxies: boolean): ClusterDriver {
  let toxiproxy: Toxiproxy | undefined;
  return {
    tools: [...(hasProxies ? ['toxiproxy-server' as const] : []), ...(driver.tools ?? [])],
    async start(options, run) {
      const { logDirectory, registry } = options;
      // If the members move to other ports, they get new links from the same process.
      const openLinks = async (dialled: readonly DialledLink[]) => {
        const binary = run.tools.get('toxiproxy-server')!.path;
        toxiproxy ??= await startToxiproxy(binary, logDirectory, (child) => Child.start(child, registry));
        return toxiproxy.api.openLinks(dialled);
      };
      const cluster = await driver.start({ ...options, ...(hasProxies && { openLinks }) }, run);
      return Object.assign(cluster, { network: loopbackNetwork(cluster, options, toxiproxy) });
    },
    async close() {
      await toxiproxy?.child.stop(0);
      toxiproxy = undefined;
    },
  };
}

export function loopbackNetwork(
  { all, plan }: Pick<Cluster, 'all' | 'plan'>,
  options: Options,
  toxiproxy?: Toxiproxy,
): Network {
  const proxies = toxiproxy && new ProxyNetwork({ api: toxiproxy.api, dialled: plan!.links! }, all);
  let losses = 0;
  return {
    controlUrl: toxiproxy?.api.url,
    whyNot(kind) {
      const available = kind !== 'packet_loss' || loopbackLossAvailable();
      return available === true ? undefined : available;
    },
    set: (rule) =>
      rule.kind === 'packet_loss'
        ? lose(rule, losses++, dialledLinks(options.manifest, plan!), options)
        : proxies!.set(rule),
    assertWorking() {
      const status = toxiproxy?.child.status;
      if (status === undefined) return;
      const result = 'which cut all connections between the nodes: see logs/toxiproxy.log';
      throw new GamedayError('TOXIPROXY', `toxiproxy ${exitText(status)} during the run, ${result}`);
    },
  };
}

/** Drops packets to the ports at which the links end. On loopback, senders cannot be told apart. */
async function lose(rule: LinkRule, rank: number, dialled: readonly DialledLink[], options: Options): Promise<Lift> {
  // Other runs share the machine's tables.
  const name = `gameday-${process.pid}-${rule.name}`;
  const nft = systemProgram('nft');
  const receivers = new Set(rule.links.map(({ to }) => to));
  const ports = new Set(dialled.filter(({ to }) => receivers.has(to)).map(({ address }) => address.split(':').at(-1)));
  const drop = dropAtRandom(rule.parameters.probability);
  const prerouting = [...ports].map((port) => `iif lo meta l4proto { tcp, udp } th dport ${port} ${drop}`);
  const shell = { name: `packet loss ${rule.name}`, command: 'sh', arguments: ['-c', DELETE_AT_END, nft, name] };
  const files = { workingDirectory: options.home, logFile: join(options.logDirectory, 'packet-loss.log') };
  const guard = await Child.start({ ...shell, ...files, environment: {} }, options.registry);
  const remove = await loadTables(name, rank, [{ nft: [nft], chains: { prerouting } }]).catch(
    async (error: unknown) => {
      await guard.stop(STOP_MS_MAX);
      throw error;
    },
  );
  return () => remove().finally(() => guard.stop(STOP_MS_MAX));
}
