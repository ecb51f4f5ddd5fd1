/**
 * The container through which the copy's pushes reach the run's intake. It has the names and the ports of the stores that the
 * run does not start, so an address in a service's code leads to it, too. `tools/port_redirect/stand_in.go` has the program.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { messageOf } from '../../../../basics/message_of.ts';
import { within } from '../../../../basics/within.ts';
import { PORT_REDIRECT } from '../../../../tools/programs/obtain.ts';
import type { RunContext } from '../../../context/run_context.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import type { Network } from '../../../inputs/compose/project.ts';
import { hostNamesOf, tcpPorts } from '../../../inputs/compose/services.ts';
import { INTAKE, receiversOf } from '../../../inputs/compose/telemetry.ts';
import { docker } from '../../../programs/docker.ts';
import { helperImage, helperLabel } from '../copy_place.ts';
import type { OwnCopy } from '../own_copy.ts';
import { importHelper, obtainHelper } from '../program_image.ts';

const START_MS = 120_000;
/** Those of OTLP, Prometheus, Mimir, VictoriaMetrics and Thanos. A project need not name them. */
const USUAL_PORTS = [INTAKE.port, 4317, 9090, 8080, 9009, 8428, 8480, 10908, 19291];
const PERMISSIONS = '--cap-drop ALL --cap-add NET_BIND_SERVICE --read-only'.split(' ');
const LOST = 'the container that forwards pushed telemetry exited during the run: run again';

/** The run that gets the pushes. */
interface Receiver {
  readonly run: RunContext;
  readonly intake: string | undefined;
}

export class StandIn {
  #receiver: Receiver | undefined;
  readonly #connections = new Map<string, Socket>();

  /** Each run has an intake of its own, and between two runs on one copy there is none. */
  serve(receiver: Receiver | undefined): void {
    this.#receiver = receiver;
    for (const socket of this.#connections.values()) socket.destroy();
  }

  /**
   * Call it when the copy's networks exist. Without it nothing that is pushed arrives, which the run then says.
   * @param published a port of this machine's loopback that is to lead to it
   */
  async start(copy: OwnCopy, layout: Layout, published: number, signal: AbortSignal): Promise<void> {
    const { run } = this.#receiver!;
    try {
      await importHelper(copy.name, await obtainHelper(PORT_REDIRECT, run, signal), signal);
      await this.#attach(await createContainer(copy, layout, published, signal), signal);
    } catch (error) {
      signal.throwIfAborted();
      run.options.emit({
        type: 'warning',
        message: `the telemetry that the services push cannot reach the run: ${messageOf(error)}`,
      });
    }
  }

  async #attach(container: string, signal: AbortSignal): Promise<void> {
    const child = spawn('docker', ['start', '--attach', '--interactive', container], {
      env: process.env,
      detached: true,
    });
    child.stdin.on('error', () => undefined);
    const ready = this.relay(child.stdout, child.stdin);
    const ended = Promise.all([text(child.stderr), once(child, 'close')]).then(([complaints]) => {
      throw new Error(complaints.trim().split('\n')[0]);
    });
    ended.catch(() => undefined);
    try {
      await within(START_MS, 'starting its container', () => Promise.race([ready, ended]), signal);
    } catch (error) {
      child.kill('SIGKILL');
      throw error;
    }
    ended.catch(() => {
      const journal = this.#receiver?.run.journal;
      journal?.update({ inconclusive: [...journal.record.inconclusive, LOST] });
    });
  }

  /** Makes a connection to the intake for each that the program has taken. Resolves when the program listens. */
  async relay(output: Readable, input: Writable): Promise<void> {
    const lines = createInterface(output).on('line', (line) => {
      const [id = '', data] = line.split(' ');
      if (data === undefined) return;
      if (data !== '') return void this.#connection(id, input)?.write(data, 'base64');
      this.#connections.get(id)?.end();
      this.#connections.delete(id);
    });
    await once(lines, 'line');
  }

  #connection(id: string, input: Writable): Socket | undefined {
    if (this.#connections.has(id)) return this.#connections.get(id);
    const close = () => void input.write(`${id} \n`);
    const intake = this.#receiver?.intake;
    if (intake === undefined) return void close();
    const { hostname: host, port } = new URL(intake);
    const socket = connect({ host, port: Number(port), noDelay: true });
    socket.on('data', (data) => input.write(`${id} ${data.toString('base64')}\n`));
    socket.on('error', () => undefined).on('close', close);
    this.#connections.set(id, socket);
    return socket;
  }
}

/** The container is on every network of the copy. It is no part of the Compose project, so no fault strikes it. */
async function createContainer(copy: OwnCopy, layout: Layout, published: number, signal: AbortSignal) {
  const { project, started } = layout;
  const receivers = receiversOf(layout);
  const taken = started.flatMap((name) => hostNamesOf(project, name));
  const names = [INTAKE.host, ...receivers.flatMap((name) => hostNamesOf(project, name))];
  const aliases = [...new Set(names)].filter((name) => !taken.includes(name));
  const ports = new Set([...USUAL_PORTS, ...receivers.flatMap((name) => portsOf(layout, name))]);
  // Docker publishes no port of an internal network, and an external one is not the copy's own.
  const networks = Object.entries(copy.networks)
    .filter(([, network]) => !network?.external)
    .sort(([, one], [, other]) => Number(one?.internal ?? 0) - Number(other?.internal ?? 0));
  const [first, ...others] = networks.map(([key, network]) => ({ name: `${copy.name}_${key}`, ip: ipOption(network) }));
  if (first === undefined) throw new Error('the services have no network of their own');
  const words = [
    ...['create', '--interactive', '--pull', 'never', '--log-driver', 'none', '--label', helperLabel(copy.name)],
    ...['--network', first.name, ...first.ip, ...aliases.flatMap((alias) => ['--network-alias', alias])],
    ...['--publish', `127.0.0.1:${published}:${INTAKE.port}`, ...PERMISSIONS],
    ...[helperImage(copy.name, PORT_REDIRECT.name), `/${PORT_REDIRECT.name}`, 'stand-in', ...[...ports].map(String)],
  ];
  const container = (await docker(words, { signal })).trim();
  const named = aliases.flatMap((alias) => ['--alias', alias]);
  for (const { name, ip } of others) await docker(['network', 'connect', ...ip, ...named, name, container], { signal });
  return container;
}

function portsOf({ project }: Layout, name: string): number[] {
  const service = project.services[name]!;
  const words = [service.entrypoint, service.command].flat().join(' ');
  const listened = words.match(/(?<=(listen-?|write\.)(port|addr(ess)?)[= ]([\d.]*:)?)\d+(?![\d.:])/gi) ?? [];
  const all = [...tcpPorts(service).map(({ target }) => target), ...(service.expose ?? []), ...listened];
  return all.map((port) => Number.parseInt(String(port), 10)).filter((port) => port > 0 && port < 65536);
}

/** Docker would give it the lowest address of a subnet, which may be the fixed one of a service. It takes a high one. */
function ipOption(network: Network | null): string[] {
  const subnets = (network?.ipam?.config ?? []).map(({ subnet = '' }) => /^([\d.]+)\/(\d+)$/.exec(subnet));
  const [, base, bits] = subnets.find(Boolean) ?? [];
  if (base === undefined) return [];
  const address = Buffer.from(base.split('.').map(Number));
  address.writeUInt32BE(address.readUInt32BE() + 2 ** (32 - Number(bits)) - 3);
  return ['--ip', address.join('.')];
}
