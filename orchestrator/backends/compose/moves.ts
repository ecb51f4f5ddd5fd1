/**
 * Moves containers to new addresses, for the fault `failover`. A *holder* takes each old address until the run ends: a container with
 * only a link filter, which drops all that arrives. Without it, a client would learn that the address is gone, or reach another container.
 * Holders are removed with the filters of the copy, after the logs are saved.
 */

import { randomBytes } from 'node:crypto';
import { forAll } from '../../../basics/for_all.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { withTimeLimit } from '../../../basics/time_limit.ts';
import { LINK_FILTER } from '../../../tools/programs/obtain.ts';
import type { RunContext } from '../../context/run_context.ts';
import type { Move, Moves } from '../../members/network.ts';
import type { Cluster } from '../../members/types.ts';
import { GamedayError } from '../../model/error.ts';
import { docker } from '../../programs/docker.ts';
import { type FilterRule, LinkFilter } from '../../programs/link_filter.ts';
import type { ContainerNode } from './container_node.ts';
import { filterLabel, helperImage } from './copy_place.ts';

const COMMAND_MS = 30_000;
const DROP_ALL: FilterRule = { name: 'held', to: [], fromAllBut: ['0.0.0.0'] };
const RUN =
  'docker run -i --rm --pull never --log-driver none --read-only --network none --cap-drop ALL --cap-add NET_ADMIN --cap-add NET_RAW';
const REMEDY = 'Docker must allow containers the NET_ADMIN and NET_RAW capabilities; otherwise use `pause` or `kill`';

/** A container's place on one network, as Docker describes it. */
interface Endpoint {
  readonly IPAddress: string;
  readonly Aliases: readonly string[] | null;
  readonly Links: readonly string[] | null;
  readonly DriverOpts: Readonly<Record<string, string>> | null;
}

interface Attachment extends Endpoint {
  readonly container: string;
  readonly network: string;
}

interface Holder {
  readonly name: string;
  readonly filter: LinkFilter;
}

/** Adds `moves` to the cluster if the scenario has a failover. Throws COMPOSE. */
export async function withMoves(cluster: Cluster, copy: string, run: RunContext, signal: AbortSignal) {
  const plans = run.options.loaded.scenario.faults.filter(({ kind }) => kind === 'failover');
  if (plans.length === 0) return cluster;
  const moves = new ContainerMoves(copy, (member) => (cluster.all[member]!.member as ContainerNode).id);
  try {
    await moves.prepare(plans.flatMap(({ containers = [0] }) => containers));
  } catch (error) {
    await cluster.stop(0);
    signal.throwIfAborted();
    const message = `the fault "${plans[0]!.name}" (failover) needs a container that holds the old address, and ${messageOf(error)}`;
    throw new GamedayError('COMPOSE', message, { hint: (error instanceof GamedayError && error.hint) || REMEDY });
  }
  return { ...cluster, moves };
}

class ContainerMoves implements Moves {
  readonly #copy: string;
  readonly #idOf: (member: number) => string;
  /** The holders that are on no network yet. */
  readonly #spare: Holder[] = [];
  /** The holder of each address. The networks of a copy have different subnets. */
  readonly #held = new Map<string, Holder>();
  /** Addresses are taken one after another, since Docker chooses them. */
  #lastHold: Promise<unknown> = Promise.resolve();

  constructor(copy: string, idOf: (member: number) => string) {
    this.#copy = copy;
    this.#idOf = idOf;
  }

  /** Starts the holders for these members, so that an old address is free only for a moment. */
  async prepare(members: readonly number[]): Promise<void> {
    const attachments = await this.#attachments(members);
    this.#spare.push(...(await forAll(attachments, () => this.#startHolder())));
  }

  async detach(members: readonly number[]): Promise<Move> {
    const before = await this.#attachments(members);
    const left: Attachment[] = [];
    const attach = async () => {
      for (const each of left) await network('connect', ...settingsOf(each), each.network, each.container);
    };
    try {
      await forAll(before, async (each) => {
        await network('disconnect', each.network, each.container);
        left.push(each);
      });
      const held = this.#lastHold.then(async () => {
        for (const each of before) await this.#hold(each);
      });
      this.#lastHold = held.catch(() => undefined);
      await held;
    } catch (error) {
      await attach().catch(() => undefined);
      throw error;
    }
    return { attach, verify: () => this.#verify(members, before) };
  }

  async #verify(members: readonly number[], before: readonly Attachment[]): ReturnType<Move['verify']> {
    const from = before.map(({ IPAddress }) => IPAddress);
    const to = (await this.#attachments(members)).map(({ IPAddress }) => IPAddress);
    if (to.length < from.length || to.some((address) => address === '' || from.includes(address)))
      throw new Error('Docker did not give the container a new address');
    const counts = await forAll(from, async (address) => {
      const { filter } = this.#held.get(address)!;
      await filter.apply([DROP_ALL]).catch((error: unknown) => {
        throw new Error(`the old address ${address} was not held for the whole fault: ${messageOf(error)}`);
      });
      return filter.met[DROP_ALL.name] ?? 0;
    });
    return { from, to, packets: counts.reduce((sum, count) => sum + count, 0) };
  }

  /** Docker may refuse a wish for an address, and then gives the lowest free one. So holders fill the gaps up to the wanted one. */
  async #hold({ network: name, IPAddress: wanted }: Attachment): Promise<void> {
    while (!this.#held.has(wanted)) {
      const holder = this.#spare.pop() ?? (await this.#startHolder());
      await network('connect', '--ip', wanted, name, holder.name).catch(() => network('connect', name, holder.name));
      const address = (await attachmentsOf(holder.name)).find((each) => each.network === name)!.IPAddress;
      this.#held.set(address, holder);
      if (address.localeCompare(wanted, 'en', { numeric: true }) > 0)
        throw new Error(`another container has taken its old address ${wanted}: run again`);
    }
  }

  /** The filter drops packets before the holder has an address, so it never answers one. */
  async #startHolder(): Promise<Holder> {
    const name = `${this.#copy}-holder-${randomBytes(4).toString('hex')}`;
    const program = [helperImage(this.#copy, LINK_FILTER.name), `/${LINK_FILTER.name}`];
    const filter = new LinkFilter([...RUN.split(' '), '--name', name, '--label', filterLabel(this.#copy), ...program]);
    await filter.apply([DROP_ALL]);
    await network('disconnect', 'none', name);
    return { name, filter };
  }

  async #attachments(members: readonly number[]): Promise<Attachment[]> {
    return (await forAll(members, (member) => attachmentsOf(this.#idOf(member)))).flat();
  }
}

async function attachmentsOf(container: string): Promise<Attachment[]> {
  const text = await inTime('container', 'inspect', '--format', '{{json .NetworkSettings.Networks}}', container);
  const endpoints = Object.entries(JSON.parse(text) as Record<string, Endpoint>);
  return endpoints.map(([network, endpoint]) => ({ ...endpoint, container, network }));
}

/** Returns the flags that give a container the names and settings that it had on a network. */
function settingsOf({ Aliases, Links, DriverOpts }: Endpoint): string[] {
  return [
    ...(Aliases ?? []).map((alias) => `--alias=${alias}`),
    ...(Links ?? []).map((link) => `--link=${link}`),
    ...Object.entries(DriverOpts ?? {}).map(([key, value]) => `--driver-opt="${key}=${value}"`),
  ];
}

function network(...words: string[]): Promise<string> {
  return inTime('network', ...words);
}

function inTime(...words: string[]): Promise<string> {
  return docker(words, { signal: withTimeLimit(undefined, COMMAND_MS) });
}
