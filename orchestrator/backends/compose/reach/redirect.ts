/**
 * Leads the copy's connections to the project's published ports back into the copy. A service may have such an address in its
 * image or compute it, so this acts on packets and not on settings. `tools/port_redirect/main.go` has the program.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { messageOf } from '../../../../basics/message_of.ts';
import { within } from '../../../../basics/within.ts';
import { PORT_REDIRECT } from '../../../../tools/programs/obtain.ts';
import type { RunContext } from '../../../context/run_context.ts';
import { Hosts } from '../../../inputs/compose/hosts.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import { docker } from '../../../programs/docker.ts';
import { publishedPort } from '../addresses.ts';
import { helperImage, helperLabel, ofCopy } from '../copy_place.ts';
import type { Publication } from '../own_copy.ts';
import { importHelper, obtainHelper } from '../program_image.ts';
import { DESKTOP_NAMES, machineAddresses, type OriginalPort, originalPorts, publisherOf } from './machine.ts';
import { assertPortsUnused, assertServicesStopped, type RunningContainer } from './running_original.ts';

const START_MS = 120_000;
/** The program needs NET_ADMIN in the host's network for its rules. */
const PERMISSIONS = '--network host --userns host --cap-drop ALL --cap-add NET_ADMIN --read-only'.split(' ');
/** Docker gives this name the address that `host-gateway` stands for. */
const GATEWAY_NAME = 'gameday-host-gateway';
const LOST = 'the port redirect exited during the run, so the containers were killed: run again';

export interface RedirectOptions {
  /** The name of the copy. */
  readonly name: string;
  readonly layout: Layout;
  readonly publications: readonly Publication[];
  readonly running: readonly RunningContainer[];
  readonly run: RunContext;
  readonly signal: AbortSignal;
}

export class PortRedirect {
  /** The run that is told what the redirect sees. Between two runs on one copy there is none. */
  run: RunContext | undefined;
  readonly #options: RedirectOptions;
  /** For each TCP port of the original, the copy's port on loopback. */
  readonly #routes: Record<number, number | undefined> = {};
  /** The services whose ports lead to the run's intake. */
  #receivers: readonly string[] = [];
  #isClosed = false;

  constructor(options: RedirectOptions) {
    this.#options = options;
    this.run = options.run;
    const { layout, publications } = options;
    for (const [port, place] of new Hosts(layout.project, layout.started).published)
      this.#routes[port] ??= publishedPort(publications, place);
  }

  /** Leads the ports that these services publish to a port of loopback. Call it before `start`. */
  leadPushes(receivers: readonly string[], to: number): void {
    const { project, started } = this.#options.layout;
    this.#receivers = receivers;
    for (const [port, { service }] of new Hosts(project, started).published)
      if (receivers.includes(service)) this.#routes[port] ??= to;
  }

  /**
   * Call it before the first container starts.
   * @param createNetworks makes Docker create the copy's networks
   * @throws COMPOSE if the copy could reach a running container of the original
   */
  async start(createNetworks: () => Promise<void>): Promise<void> {
    const { layout, running, signal } = this.#options;
    if (layout.labelled) return assertServicesStopped(running, layout);
    const published = originalPorts(layout.project);
    const isInVm = published.length > 0 && (await runsInVm());
    const ports = published.filter(({ isOnLoopback }) => isInVm || !isOnLoopback);
    if (ports.length === 0) return;
    await createNetworks();
    try {
      await this.#launch(ports, isInVm);
    } catch (error) {
      signal.throwIfAborted();
      const reason = `Gameday cannot redirect the copy's connections to your published ports: ${messageOf(error)}`;
      assertPortsUnused(running, ports, reason);
      this.#warn(`do not start your own stack during this run. ${reason}`);
    }
  }

  /** Call it before the copy is removed. The removal ends the program, after the last container of the copy. */
  close(): void {
    this.#isClosed = true;
  }

  async #launch(ports: readonly OriginalPort[], isInVm: boolean): Promise<void> {
    const { name, run, signal } = this.#options;
    await importHelper(name, await obtainHelper(PORT_REDIRECT, run, signal), signal);
    const networks = await docker(['network', 'ls', '--quiet', ...ofCopy(name)], { signal });
    const configuration = {
      table: name,
      bridges: networks.match(/\w+/g)?.map((id) => `br-${id}`),
      hosts: [GATEWAY_NAME, ...machineAddresses(), ...(isInVm ? DESKTOP_NAMES : [])],
      ports: merged(ports),
      routes: this.#routes,
    };
    // The container must outlive this process for as long as the copy does, so it gets neither stdin nor signals.
    const words = [
      ...['run', '--sig-proxy=false', '--pull', 'never', '--log-driver', 'none', '--label', helperLabel(name)],
      ...['--add-host', `${GATEWAY_NAME}:host-gateway`, ...PERMISSIONS],
      ...[helperImage(name, PORT_REDIRECT.name), `/${PORT_REDIRECT.name}`, JSON.stringify(configuration)],
    ];
    const child = spawn('docker', words, { env: process.env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    const lines = createInterface(child.stdout).on('line', (line) => this.#report(line, ports));
    const ended = Promise.all([text(child.stderr), once(child, 'close')]).then(([complaints]) => {
      throw new Error(complaints.trim().split('\n')[0]);
    });
    try {
      await within(START_MS, 'starting the redirect', () => Promise.race([once(lines, 'line'), ended]), signal);
    } catch (error) {
      child.kill('SIGKILL');
      throw error;
    } finally {
      ended.catch(() => undefined);
    }
    ended.catch(() => this.#stopCopy()).catch(() => undefined);
  }

  #report(line: string, ports: readonly OriginalPort[]): void {
    if (line === 'udp')
      this.#warn("a service sends UDP to a published port of this machine, which is dropped: use the receiver's name");
    const port = Number(/^tcp (\d+)/.exec(line)?.[1]);
    const service = publisherOf(ports, port);
    if (service === undefined || this.#receivers.includes(service)) return;
    const outcome =
      this.#routes[port] === undefined
        ? `The run does not start ${service}, so the connection is reset.`
        : `The connection is redirected to the copy of ${service}. Latency and partitions between services do not affect this connection.`;
    this.#warn(`a service connects to port ${port} of this machine, which ${service} publishes. ${outcome}`);
  }

  async #stopCopy(): Promise<void> {
    if (this.#isClosed) return;
    const { name } = this.#options;
    this.run?.journal.update({ inconclusive: [...this.run.journal.record.inconclusive, LOST] });
    const containers = (await docker(['ps', '--quiet', ...ofCopy(name)])).match(/\w+/g) ?? [];
    await docker(['kill', ...containers]);
  }

  #warn(message: string): void {
    this.run?.options.emit({ type: 'warning', message });
  }
}

async function runsInVm(): Promise<boolean> {
  if (process.platform !== 'linux') return true;
  return /Desktop/.test(await docker(['info', '--format', '{{.OperatingSystem}}']).catch(() => ''));
}

/** Compose lists a range such as `10000-20000` port by port, which would be too many rules. */
function merged(ports: readonly OriginalPort[]): object[] {
  const ranges: { protocol: string; first: number; last: number }[] = [];
  for (const { protocol, first, last } of ports.toSorted((a, b) => a.first - b.first)) {
    const before = ranges.findLast((range) => range.protocol === protocol);
    if (before !== undefined && first <= before.last + 1) before.last = Math.max(before.last, last);
    else ranges.push({ protocol, first, last });
  }
  return ranges;
}
