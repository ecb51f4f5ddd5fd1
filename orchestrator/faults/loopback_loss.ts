/**
 * Packet loss for nodes on loopback: nftables drops packets to the targets' peer ports. It needs root. Each injection
 * has a table of its own, whose counter is its evidence.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { GamedayError } from '../model/error.ts';
import { whatRootLacks } from '../programs/capabilities.ts';
import { THIS_MACHINE } from '../programs/namespaces/availability.ts';
import { unshareWords } from '../programs/namespaces/own.ts';
import { runProgram, systemProgram } from '../programs/namespaces/system_programs.ts';
import type { Child, ChildOptions } from '../programs/process/child.ts';
import { dropAtRandom, effectText, packetsIn, priorityOf, tableText } from './nft_rules.ts';
import type { Fault, Finding, Heal, Strike } from './types.ts';

export interface LoopbackLossOptions {
  /** The peer port of each node. */
  readonly ports: readonly number[];
  readonly spawn: (child: ChildOptions) => Promise<Child>;
  readonly workingDirectory: string;
  readonly logFile: string;
}

const IN_FORCE_MS_MAX = 3000;
const STOP_MS_MAX = 3000;
const POLL_MS = 25;

/**
 * Holds a table for as long as the shell runs. The process registry can end the shell even after the orchestrator was
 * killed. Its arguments are `nft`, the name of the table, and its text.
 */
const HOLD_TABLE = [
  `trap '"$0" delete table inet "$1"' EXIT`,
  `trap 'exit 0' TERM INT HUP`,
  `printf %s "$2" | "$0" -f - || exit 1`,
  'while :; do sleep 1; done',
].join('\n');

/** Tries the rule in a temporary network namespace, so that the machine's own network is not touched. */
export function loopbackLossAvailable(machine = THIS_MACHINE): true | string {
  if (machine.platform !== 'linux') return `packet loss needs Linux, and this is ${machine.platform}`;
  if (!machine.isRoot) return 'packet loss needs root';
  if (!machine.has('nft')) return 'packet loss needs `nft`: install the package nftables';
  const lack = whatRootLacks(['SYS_ADMIN', 'NET_ADMIN'], machine.hasCapability);
  if (lack !== undefined) return `packet loss is not possible, since ${lack}`;
  const refused = machine.attempt([
    ...unshareWords(['network'], true),
    systemProgram('nft'),
    lossTable('t', 0, [1], 1),
  ]);
  return refused === undefined || `packet loss needs a kernel with nf_tables and nft_numgen: ${refused}`;
}

/** @param options undefined if the cluster is not part of a run */
export function loopbackLoss(options: LoopbackLossOptions | undefined, hasPeerPorts: true | string): Fault {
  let injections = 0;
  return {
    kind: 'packet_loss',
    available() {
      if (hasPeerPorts !== true) return hasPeerPorts;
      return options === undefined ? 'only in scenarios whose nodes are processes' : loopbackLossAvailable();
    },
    inject(strike) {
      if (options === undefined) throw new Error('the peer ports of the nodes are not known');
      return inject(options, strike, priorityOf('packet_loss', injections++));
    },
  };
}

async function inject(options: LoopbackLossOptions, strike: Strike, priority: number): Promise<Heal> {
  const { spawn, workingDirectory, logFile } = options;
  // Other runs share the machine's tables.
  const name = `gameday-${process.pid}-${strike.name}`;
  const ports = strike.nodes.map(({ index }) => options.ports[index]!);
  const text = lossTable(name, priority, ports, strike.parameters.probability ?? 0);
  const nft = (verb: string) => runProgram([systemProgram('nft'), verb, 'table', 'inet', name]);
  const list = () => nft('list').catch(() => undefined);
  const holder = await spawn({
    name: `packet loss ${strike.name}`,
    command: 'sh',
    arguments: ['-c', HOLD_TABLE, systemProgram('nft'), name, text],
    environment: {},
    workingDirectory,
    logFile,
  });
  const remove = async () => {
    await holder.stop(STOP_MS_MAX);
    // A shell that was killed has left its table behind.
    if ((await list()) !== undefined) await nft('delete');
  };
  const deadline = performance.now() + IN_FORCE_MS_MAX;
  while ((await list()) === undefined) {
    if (holder.status !== undefined || performance.now() > deadline) {
      await remove();
      throw new GamedayError('FAULT_NOT_IN_FORCE', `the kernel has not taken its rule: see ${logFile}`);
    }
    await delay(POLL_MS);
  }
  return async () => {
    const listing = await list();
    await remove();
    if (listing === undefined)
      throw new GamedayError('FAULT_NOT_IN_FORCE', 'its rule was removed too early, by something other than Gameday');
    strike.note(describeEffect(packetsIn(listing)));
  };
}

function lossTable(name: string, priority: number, ports: readonly number[], probability: number): string {
  const toPorts = `iif lo meta l4proto { tcp, udp } th dport { ${ports.join(', ')} }`;
  return tableText(name, priority, { prerouting: [`${toPorts} ${dropAtRandom(probability)}`] });
}

function describeEffect(packets: number): Finding {
  if (packets > 0) return { effect: effectText('dropped', packets) };
  return {
    noEffect:
      'it dropped no packet while it lasted: nodes have to talk on the port `links.port`. If they do, let it last longer or raise its probability',
  };
}
