/**
 * The container through which all traffic into and out of a copy passes. The Docker host has no address on the copy's networks, so
 * without the gateway nothing leaves them. It ends with this process, and Docker never restarts it.
 */

import { LINK_FILTER } from '../../../../tools/programs/obtain.ts';
import type { RunContext } from '../../../context/run_context.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import type { Network } from '../../../inputs/compose/project.ts';
import { hostNamesOf } from '../../../inputs/compose/services.ts';
import { RECEIVER, receiversOf } from '../../../inputs/compose/telemetry.ts';
import { GamedayError, hasCode } from '../../../model/error.ts';
import { docker } from '../../../programs/docker.ts';
import { type CopyPlace, gatewayName, helperImage, helperLabel, labelsOf } from '../copy_place.ts';
import type { OwnCopy, Publication } from '../own_copy.ts';
import { memberName } from '../own_networks.ts';
import { importHelper } from '../program_image.ts';
import { DOCKER_HOST } from '../reach/machine.ts';
import { Destinations } from './destinations.ts';
import { OutsideNames } from './names.ts';
import { GatewayProgram } from './program.ts';
import type { StandIns } from './stand_ins.ts';

const RUN = 'run --interactive --sig-proxy=false --pull never --log-driver none --read-only';
/** NET_ADMIN holds only for its own network namespace. It forwards no packet. */
const CONFINEMENT = '--cap-drop ALL --cap-add NET_ADMIN --sysctl net.ipv4.ip_forward=0';
/** Its DNS knows only the copy's containers. Docker passes all other names to the gateway's own port 53, which denies them. */
const OWN_DNS = '--dns 127.0.0.1 --dns-search . --sysctl net.ipv4.ip_unprivileged_port_start=0';
const IN_HOST_NETWORK =
  'run --rm --pull never --read-only --network host --userns host --cap-drop ALL --cap-add NET_ADMIN';
const FIRST_ENTRANCE = 1024;
const LOST = "the copy's gateway exited during the run: run again";
const HEARD = "the Docker host can hear the copy's UDP broadcasts: set net.ipv4.conf.default.rp_filter=2 there";
const NEEDS = 'to seal the copy, Docker must allow a container the NET_ADMIN capability, on a Linux with nf_tables';

type Endpoint = Readonly<Record<'NetworkID' | 'IPAddress' | 'IPPrefixLen' | 'Gateway' | 'GlobalIPv6Address', string>>;

export class Gateway {
  readonly names = new OutsideNames();
  readonly #place: CopyPlace;
  readonly #layout: Layout;
  readonly #publications: readonly Publication[];
  #program: GatewayProgram | undefined;
  #dockerHost = { host: '', hearsBroadcasts: false };
  /** Between two runs on one copy there is none, and every call is refused. */
  #served: { readonly run: RunContext; readonly destinations: Destinations } | undefined;

  constructor(place: CopyPlace, layout: Layout, publications: readonly Publication[]) {
    this.#place = place;
    this.#layout = layout;
    this.#publications = publications;
  }

  /**
   * Starts it on a network of its own, with the published ports. Call it before Docker makes anything else. Throws COMPOSE.
   * @param freePorts ends the reservation of those ports
   */
  async start(run: RunContext, freePorts: () => Promise<void>, signal: AbortSignal): Promise<void> {
    const { name } = this.#place;
    const own = gatewayName(name);
    await importHelper(name, run, signal);
    // Docker takes the default route from the network whose name sorts first, and `-` comes before the `_` of the copy's.
    await docker(['network', 'create', ...labelsOf(this.#place), own], { signal });
    await freePorts();
    const ports = this.#publications.map(
      ({ host = '127.0.0.1', published }, place) => `--publish=${host}:${published}:${FIRST_ENTRANCE + place}`,
    );
    this.#program = new GatewayProgram([
      ...`${RUN} ${CONFINEMENT} ${OWN_DNS}`.split(' '),
      ...['--name', own, '--network', own, '--label', helperLabel(name), '--add-host', `${DOCKER_HOST}:host-gateway`],
      ...[...ports, helperImage(name, LINK_FILTER.name), `/${LINK_FILTER.name}`, 'gateway'],
    ]);
    this.#dockerHost = await this.#program.started(signal);
  }

  /** Call it when the copy's networks exist, and before its first container starts. Throws COMPOSE. */
  async join({ networks }: OwnCopy, run: RunContext, signal: AbortSignal): Promise<void> {
    const { name } = this.#place;
    const own = gatewayName(name);
    const aliases = this.#aliases().map((alias) => `--alias=${alias}`);
    for (const [key, network] of Object.entries(networks))
      await docker(['network', 'connect', ...ipOption(network), ...aliases, `${name}_${key}`, own], { signal });
    const inspected = await docker(['container', 'inspect', '--format', '{{json .NetworkSettings.Networks}}', own]);
    const endpoints = Object.keys(networks).map((key): Endpoint => JSON.parse(inspected)[`${name}_${key}`]);
    if (endpoints.some(({ GlobalIPv6Address }) => GlobalIPv6Address))
      throw new GamedayError('COMPOSE', "Docker has given the copy's networks IPv6, through which it could get out", {
        hint: "switch off IPv6 for new networks in Docker's settings (`default-network-opts`)",
      });
    if (this.#dockerHost.hearsBroadcasts) await this.#closeBridges(endpoints, run, signal);
    const targets = this.#publications.map((each) => `${memberName(this.#layout, each)}:${each.port}`);
    const plan = {
      networks: endpoints.map((each) => ({ own: `${each.IPAddress}/${each.IPPrefixLen}`, router: each.Gateway })),
      entrances: Object.fromEntries(targets.map((target, place) => [FIRST_ENTRANCE + place, target])),
    };
    await this.#program!.follow(plan, async (call) => this.#served?.destinations.decide(call), signal).catch(
      (error) => {
        throw hasCode(error, 'COMPOSE') ? new GamedayError('COMPOSE', error.message, { hint: NEEDS }) : error;
      },
    );
    this.#program!.ended.catch(() => {
      const journal = this.#served?.run.journal;
      journal?.update({ inconclusive: [...journal.record.inconclusive, LOST] });
    });
  }

  /** From now on, the run's manifest says what is allowed, and its record gets what is blocked. */
  serve(run: RunContext, receiverUrl: string | undefined, standIns: StandIns): void {
    const around = {
      copy: this.#place.name,
      layout: this.#layout,
      names: this.names,
      dockerHost: this.#dockerHost.host,
    };
    this.#served = { run, destinations: new Destinations({ ...around, run, receiverUrl, standIns }) };
  }

  endRun(): void {
    this.#served = undefined;
    this.#program?.closeTunnels();
  }

  stop(): void {
    this.#program?.stop();
  }

  /** A Docker that keeps containers out of the host's network still seals all else, so a refusal is only a warning. */
  async #closeBridges(endpoints: readonly Endpoint[], { options }: RunContext, signal: AbortSignal): Promise<void> {
    const { name } = this.#place;
    const bridges = endpoints.map(({ NetworkID }) => `br-${NetworkID.slice(0, 12)}`);
    const program = [helperImage(name, LINK_FILTER.name), `/${LINK_FILTER.name}`, 'close', ...bridges];
    try {
      await docker([...IN_HOST_NETWORK.split(' '), '--label', helperLabel(name), ...program], { signal });
    } catch (error) {
      if (!hasCode(error, 'COMPOSE')) throw error;
      const reason = error.message.replace(/^`.*` failed: /, '');
      options.emit({ type: 'warning', message: `${HEARD}. Docker said: ${reason}` });
    }
  }

  /** It has the names of the stores that the run does not start, so an address in a service's code leads to the receiver, too. */
  #aliases(): string[] {
    const { project, started } = this.#layout;
    const taken = started.flatMap((name) => hostNamesOf(project, name));
    const names = receiversOf(this.#layout).flatMap((name) => hostNamesOf(project, name));
    return [...new Set([RECEIVER.host, ...names])].filter((name) => !taken.includes(name));
  }
}

/** Docker would give it the lowest address of a subnet, which may be the fixed one of a service. It takes a high one. */
function ipOption(network: Network | null): string[] {
  const [base, bits] = network?.ipam?.config?.[0]?.subnet?.split('/') ?? [];
  if (base === undefined) return [];
  const address = Buffer.from(base.split('.').map(Number));
  address.writeUInt32BE(address.readUInt32BE() + 2 ** (32 - Number(bits)) - 3);
  return ['--ip', address.join('.')];
}
