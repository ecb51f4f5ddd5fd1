/**
 * Packet loss in the kernel (netem), on loopback and only towards the targets' peer ports. Needs root and sch_netem.
 */
import { spawnSync } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import type { Child, ChildOptions } from '../../programs/process/child.ts';
import type { Fault, Finding, Strike } from './types.ts';

export interface NetemOptions {
  /** The peer port of each node. */
  readonly ports: readonly number[];
  readonly spawn: (child: ChildOptions) => Promise<Child>;
  readonly workingDirectory: string;
  readonly logFile: string;
}

/** Runs a command to its end; `undefined` when it succeeded, otherwise the reason. */
export type Probe = (command: string, words: readonly string[]) => string | undefined;

const run: Probe = (command, words) => {
  const { error, status, stderr } = spawnSync(command, words, { encoding: 'utf8', timeout: 5000 });
  if (error !== undefined) return (error as NodeJS.ErrnoException).code === 'ENOENT' ? 'not found' : error.message;
  return status === 0 ? undefined : stderr.trim().split('\n').at(-1) || `exit code ${status}`;
};

/** Tests netem in a temporary network namespace, so that the machine's own network is not touched. */
export function netemAvailable(
  probe: Probe = run,
  machine: { readonly platform: string; readonly root: boolean } = {
    platform: process.platform,
    root: process.getuid?.() === 0,
  },
): true | string {
  if (machine.platform !== 'linux') return `packet loss needs Linux, and this is ${machine.platform}`;
  if (!machine.root) return 'packet loss needs root';
  const tc = probe('tc', ['-V']);
  if (tc !== undefined) return `packet loss needs tc (package iproute2): ${tc}`;
  const netem = probe('unshare', ['--net', 'tc', 'qdisc', 'add', 'dev', 'lo', 'root', 'netem', 'loss', '1%']);
  return netem === undefined ? true : `packet loss needs a kernel with sch_netem: ${netem}`;
}

/**
 * A shell script that sets up the loss and removes it on exit. The process registry can end the shell even after the
 * orchestrator was killed. The first `prio` band carries all other traffic; the second has netem and carries the
 * packets to the ports.
 */
export function netemScript(ports: readonly number[], probability: number): string {
  const percent = Number((probability * 100).toPrecision(6));
  return [
    'trap "tc qdisc del dev lo root" EXIT',
    'trap "exit 0" TERM INT',
    // If this fails, the queue that is there is somebody else's.
    'tc qdisc add dev lo root handle 1: prio bands 2 priomap 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 || { trap - EXIT; exit 1; }',
    `tc qdisc add dev lo parent 1:2 handle 20: netem loss ${percent}% || exit 1`,
    ...ports.map(
      (port) =>
        `tc filter add dev lo parent 1: protocol ip prio 1 u32 match ip dport ${port} 0xffff flowid 1:2 || exit 1`,
    ),
    'while :; do sleep 1; done',
  ].join('\n');
}

/**
 * Reports whether netem dropped any packet.
 * @param statistics the output of `tc -s qdisc show`
 */
export function lossIn(statistics: string): Finding {
  const dropped = Number(/^qdisc netem .*\n.*\(dropped (\d+)/m.exec(statistics)?.[1] ?? 0);
  if (dropped > 0) return { effect: `the kernel dropped ${dropped} ${dropped === 1 ? 'packet' : 'packets'}` };
  return {
    noEffect:
      'no packet was dropped while it lasted: nodes have to talk on the port `links.port`. If they do, let it last longer or raise its probability',
  };
}

const IN_FORCE_MS_MAX = 3000;

export function packetLoss(options: NetemOptions | undefined, available: () => true | string): Fault {
  return {
    kind: 'packet_loss',
    available,
    async inject({ name, nodes, parameters, note }: Strike) {
      if (options === undefined) throw new Error('the manifest has no `links`');
      const { ports, spawn, workingDirectory, logFile } = options;
      const script = netemScript(
        nodes.map(({ index }) => ports[index]!),
        parameters.probability ?? 0,
      );
      const child = await spawn({
        name: `netem ${name}`,
        command: 'sh',
        arguments: ['-c', script],
        environment: {},
        workingDirectory,
        logFile,
      });
      const deadline = performance.now() + IN_FORCE_MS_MAX;
      while (spawnSync('tc', ['filter', 'show', 'dev', 'lo'], { encoding: 'utf8' }).stdout.match(/u32/) === null) {
        if (child.status !== undefined) throw new Error(`netem could not be set up: see ${logFile}`);
        if (performance.now() > deadline) {
          await child.stop(1000);
          throw new Error(`netem is not in force after ${IN_FORCE_MS_MAX / 1000} s: see ${logFile}`);
        }
        await delay(50);
      }
      return async () => {
        const { stdout } = spawnSync('tc', ['-s', 'qdisc', 'show', 'dev', 'lo'], { encoding: 'utf8' });
        await child.stop(3000);
        note(lossIn(stdout));
      };
    },
  };
}
