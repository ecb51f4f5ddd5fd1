/** Decides where a call of the copy goes: back into the copy, to the run's receiver, to a stand-in, to an allowed host, or nowhere. */

import { getServers, lookup, Resolver } from 'node:dns/promises';
import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { messageOf } from '../../../../basics/message_of.ts';
import { noteBlocked } from '../../../context/blocked.ts';
import type { RunContext } from '../../../context/run_context.ts';
import { Hosts, type ReplicaPort } from '../../../inputs/compose/hosts.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import { isOtherProtocol } from '../../../inputs/compose/roles.ts';
import { RECEIVER, receiversOf } from '../../../inputs/compose/telemetry.ts';
import { OTLP_PORTS } from '../../../inputs/telemetry/variables.ts';
import { covers, type Place, placesOf, placeText } from '../../../model/allow.ts';
import { isLoopbackName } from '../../../model/routes.ts';
import { canHaveStandIn, standInFor } from '../../../model/stand_ins.ts';
import { relayTo } from '../../../programs/relay.ts';
import { serviceOfReplica } from '../own_copy.ts';
import { memberName } from '../own_networks.ts';
import { addressOf, DOCKER_HOST, isMachine } from '../reach/machine.ts';
import { answerQuery, type Lookup, type OutsideNames } from './names.ts';
import type { Call, Decision } from './program.ts';
import type { StandIns } from './stand_ins.ts';

const DNS_PORT = 53;
const WEB_PORTS = [80, 443];
const TLS_HANDSHAKE = 0x16;
/** Matches the names that mean nothing outside the copy: those for reverse lookups, and the ids of containers. */
const OWN_NAME = /\.arpa$|^[\da-f]{12}$/;

export interface Surroundings {
  /** The name of the copy. */
  readonly copy: string;
  readonly layout: Layout;
  readonly names: OutsideNames;
  /** The address under which the gateway reaches the Docker host. */
  readonly dockerHost: string;
  readonly run: RunContext;
  /** The URL of the run's receiver. */
  readonly receiverUrl: string | undefined;
  readonly standIns: StandIns;
}

export class Destinations {
  readonly #around: Surroundings;
  readonly #hosts: Hosts;
  readonly #allowed: readonly Place[];
  readonly #said = new Set<string>();

  constructor(around: Surroundings) {
    this.#around = around;
    this.#hosts = new Hosts(around.layout.project, around.layout.started);
    this.#allowed = placesOf(around.run.options.loaded.manifest.allow);
  }

  async decide({ protocol, from = '', host: called, port }: Call): Promise<Decision> {
    const { copy, layout, names, dockerHost } = this.#around;
    const sender = this.#hosts.all.find((each) => from.startsWith(`${copy}-${serviceOfReplica(each)}-1.`));
    const by = sender?.service ?? 'a container';
    if (port === DNS_PORT) return (stream) => this.#serveNames(by, protocol, stream);
    if (called === RECEIVER.host) return protocol === 'tcp' ? this.#toReceiver : undefined;
    const host = names.nameOf(called);
    const real = addressOf(host, layout.project.services[by]?.extra_hosts);
    const isHere = (address: string) => address === dockerHost || isMachine(address);
    const spellings = [host, real, ...(isHere(real) ? [DOCKER_HOST] : [])];
    const standIn = spellings.map((each) => this.#standInFor({ host: each, port })).find(Boolean);
    // A client that tries HTTP/3 goes on with TCP.
    if (standIn !== undefined) return protocol === 'tcp' ? standIn.accept({ by, host, port }) : undefined;
    const isAllowed = spellings.some((each) => this.#isAllowed({ host: each, port }));
    const address = isAllowed && !isHere(real) ? await this.#resolve(by, real) : real;
    // The project's published ports lead into the copy whatever the manifest allows, since the user's own stack has them.
    const published = isHere(address)
      ? this.#hosts.published(protocol).find(([each]) => each === port)?.[1]
      : undefined;
    if (published !== undefined) return this.#toPublished(by, { host, port }, published);
    if (isAllowed) return placeText({ host: isIP(address) ? address : dockerHost, port });
    const mayBeHttp = protocol === 'tcp' && (port < 1024 ? WEB_PORTS.includes(port) : !isOtherProtocol(port));
    // A stand-in for all ports of this machine would hide the project's own.
    const offer = mayBeHttp && canHaveStandIn(host) && !isHere(real) && ({ standIn: 'missing' } as const);
    const block = () => void noteBlocked(this.#around.run, { by, host, port, ...offer });
    if (protocol === 'udp' || !OTLP_PORTS.includes(port)) return block();
    return (stream) =>
      stream.once('data', (first: Buffer) => {
        if (first[0] === TLS_HANDSHAKE) return stream.destroy(block());
        this.#say('backend', `${by} sends its telemetry to the run instead of ${host}:${port}`);
        stream.pause().unshift(first);
        return this.#toReceiver(stream);
      });
  }

  #standInFor(place: Place) {
    const { standIns } = this.#around;
    return standIns.get(standInFor([...standIns.keys()], place) ?? '');
  }

  /** No wildcard opens the other ports of a host that has a stand-in on one. */
  #isAllowed(place: Place): boolean {
    const hasStandIn = this.#standInFor({ host: place.host }) !== undefined;
    return covers(hasStandIn ? this.#allowed.filter(({ host }) => host === place.host) : this.#allowed, place);
  }

  readonly #toReceiver = (stream: Duplex): void => {
    const { receiverUrl } = this.#around;
    if (receiverUrl === undefined) stream.destroy();
    else relayTo(Number(new URL(receiverUrl).port), stream);
  };

  #toPublished(by: string, wanted: Place, place: ReplicaPort): Decision {
    const { layout } = this.#around;
    const call = `${by} connects to ${placeText(wanted)}, which ${place.service} publishes`;
    if (receiversOf(layout).includes(place.service)) return this.#toReceiver;
    if (!layout.started.includes(place.service))
      return this.#say('warning', `${call}. The run does not start ${place.service}, so the connection is reset.`);
    this.#say(
      'warning',
      `${call}. The connection is redirected to the copy of ${place.service}. Latency and partitions between services do not affect it.`,
    );
    return `${memberName(layout, place)}:${place.port}`;
  }

  /** Looks an allowed name up as this machine does, unless the service has its own servers. Rejects if it is unknown. */
  async #resolve(by: string, host: string): Promise<string> {
    const resolver = new Resolver({ timeout: 2000, tries: 1 });
    const servers = this.#serversOf(by);
    if (servers.length > 0) resolver.setServers(servers);
    const found =
      servers.length === 0 || isIP(host)
        ? lookup(host, { family: 4 }).then(({ address }) => address)
        : resolver.resolve4(host).then(([address]) => address!);
    const address = await found.catch((error: unknown) => {
      this.#say('warning', `the manifest allows ${host}, but ${by} cannot reach it: ${messageOf(error)}`);
      throw error;
    });
    return isLoopbackName(address) ? DOCKER_HOST : address;
  }

  #serversOf(by: string): string[] {
    const { dns = [] } = this.#around.layout.project.services[by] ?? {};
    return dns.filter((server) => !isLoopbackName(server) && this.#hosts.named(server).length === 0);
  }

  #serveNames(by: string, protocol: Call['protocol'], stream: Duplex): void {
    const lengthBytes = protocol === 'tcp' ? 2 : 0;
    const respond = async (query: Buffer) => {
      const response = await answerQuery(query.subarray(lengthBytes), (name, type) => this.#lookUp(by, name, type));
      stream.write(
        Buffer.concat([Buffer.from([response.length >> 8, response.length]), response]).subarray(2 - lengthBytes),
      );
    };
    stream.on('data', (query) => respond(query).catch(() => stream.destroy()));
  }

  #lookUp(by: string, name: string, type: string): Lookup {
    const { names, run } = this.#around;
    const host = name.replace(/^(_[^.]+\.)+/, '');
    if (this.#isOwn(by, host)) return 'no such name';
    if (isLoopbackName(host)) return type === 'A' ? { address: '127.0.0.1' } : 'nothing';
    if (this.#standInFor({ host })) return type === 'A' ? { address: names.addressOf(name) } : 'nothing';
    const isAllowed = covers(this.#allowed, { host });
    // A name without a dot is rarely that of another machine, and a resolver tries its search domains only if it does not exist.
    const exists = isAllowed || host.includes('.') || isMachine(host);
    const isRecord = ['SRV', 'TXT', 'MX'].includes(type);
    if (isRecord && isAllowed) return { server: [...this.#serversOf(by), ...getServers()][0]! };
    if (isRecord || (type === 'A' && !exists)) noteBlocked(run, { by, host });
    if (!exists) return 'no such name';
    return type === 'A' ? { address: names.addressOf(name) } : 'nothing';
  }

  /** Docker answers for the containers that run. So a name of the project arrives here only if its container is down. */
  #isOwn(by: string, host: string): boolean {
    const { copy, layout } = this.#around;
    const { dns_search: domains = [], links = [] } = layout.project.services[by] ?? {};
    const stems = [host, ...domains.map((domain) => `${host}/`.replace(`.${domain}/`, ''))];
    const isKnown = (stem: string) =>
      this.#hosts.named(stem).length > 0 || links.some((link) => link.endsWith(`:${stem}`));
    return OWN_NAME.test(host) || host.includes(copy) || stems.some(isKnown);
  }

  #say(type: 'warning' | 'backend', text: string): undefined {
    if (this.#said.has(text)) return;
    this.#said.add(text);
    this.#around.run.options.emit(type === 'warning' ? { type, message: text } : { type, label: 'compose', text });
  }
}
