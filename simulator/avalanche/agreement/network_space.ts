import type { Ballot, Id, NodeIndex } from '../../../services/avalanche/core/types.ts';
import type { Space } from '../../space.ts';
import { InvariantError } from '../../types.ts';
import type { AvalancheVariation } from '../types.ts';
import { HEIGHT, HOSTILE, QUORUM, rivalsAt, signedBy, someForgeries } from './content.ts';
import { type Call, keyOfAll, type Process, type Request, sign, started, Voters } from './process.ts';

const HONEST = [0, 1, 2];

export interface NetworkScope {
  readonly name: string;
  readonly views: number;
  /** Whether two processes are always asked together. That leaves out the ballots that no quorum needs. */
  readonly inPairs: boolean;
}

/** It is frozen, so copies of a state share it. */
interface Network {
  readonly processes: readonly (Process & { readonly key: string })[];
  /** The ballots for each thing that an honest process has voted for. The hostile one joins them all. */
  readonly sent: ReadonlyMap<Id, readonly Ballot[]>;
}

interface State {
  network: Network;
}

interface Move {
  readonly nodes: readonly NodeIndex[];
  readonly request: Request;
  /** The quorums that they hear of after a crash. Null: they do not crash, and hear every ballot. */
  readonly afterCrash: readonly Id[] | null;
}

/**
 * Three real voters, and a hostile process that leads every view and votes for everything. A caller may ask for any
 * ballot of any view at any time. At most one checkpoint may become final, and only a valid one may be notarized.
 */
export class NetworkSpace implements Space<State, Move> {
  readonly name: string;
  readonly bounds: string;
  readonly cacheFields = [];
  readonly #inPairs: boolean;
  readonly #voters: Voters;
  readonly #requests: readonly Request[];
  readonly #forgeries: readonly Request[];

  constructor({ name, views, inPairs }: NetworkScope, variation: AvalancheVariation) {
    this.name = name;
    this.bounds = `4 processes, ${views} views, a hostile leader, ballots ${inPairs ? 'in pairs' : 'one by one'}, any number of crashes`;
    this.#inPairs = inPairs;
    this.#voters = new Voters(variation, HOSTILE, views);
    this.#requests = [...this.#voters.toNotarize(rivalsAt(HEIGHT)), ...this.#voters.toEndViews()];
    this.#forgeries = this.#voters.toNotarize(someForgeries());
  }

  start(): State {
    const processes = HONEST.map((node) => ({ ...started(node), key: '' }));
    return { network: Object.freeze({ processes, sent: new Map() }) };
  }

  /** The honest processes are interchangeable. What one has heard does not count, since each move says that anew. */
  keyOf({ network }: State): string {
    const keys = network.processes.map(({ key }) => key);
    return keys.sort().join('|');
  }

  moves({ network }: State): Move[] {
    const subsets: Id[][] = [[]];
    for (const { id, kind } of quorumsOf(network))
      if (kind !== 'finalize') subsets.push(...subsets.map((subset) => [...subset, id]));
    const groups = HONEST.map((node) => (this.#inPairs ? HONEST.filter((other) => other !== node) : [node]));
    return groups.flatMap((nodes) => [
      ...[null, ...subsets].flatMap((afterCrash) => this.#requests.map((request) => ({ nodes, request, afterCrash }))),
      ...this.#forgeries.map((request) => ({ nodes, request, afterCrash: null })),
    ]);
  }

  apply(state: State, move: Move): boolean {
    for (const node of move.nodes) {
      const network = this.#ask(state.network, node, move);
      if (network === null) return false;
      state.network = network;
    }
    const quorums = quorumsOf(state.network);
    const forged = this.#forgeries.find(({ name }) => quorums.some(({ id }) => id === name));
    if (forged !== undefined) throw new InvariantError('safety', 'validity', `a quorum has voted to ${forged.name}`);
    const final = new Set(quorums.filter(({ kind }) => kind === 'finalize').map(({ checkpoint }) => checkpoint));
    if (final.size > 1) throw new InvariantError('safety', 'agreement', `both ${[...final].join(' and ')} are final`);
    return true;
  }

  describe({ nodes, request, afterCrash }: Move): string {
    const heard = afterCrash?.map((id) => `the quorum to ${id}`).join(' and ') || 'nothing';
    return `process ${nodes.join(' and ')}: ${afterCrash === null ? '' : `crash, hear ${heard}, then `}${request.name}`;
  }

  /** @returns null if the voter refuses, or only repeats itself */
  #ask({ processes, sent }: Network, node: NodeIndex, { request, afterCrash }: Move): Network | null {
    const before = afterCrash === null ? processes[node]! : started(node, processes[node]!.disk);
    const hear: Call = (voter) => {
      for (const id of afterCrash ?? sent.keys()) for (const ballot of sent.get(id)!) voter.count(ballot, ballot.view);
    };
    const voter = this.#voters.of(before);
    hear(voter);
    const cast = request.call(voter);
    const statement = cast && sign(cast);
    if (statement?.type !== 'ballot') return null;
    const { ballot } = statement;
    const alike = sent.get(ballot.id) ?? [signedBy(HOSTILE, ballot)];
    if (alike.some((other) => other.voter === node)) return null;
    const disk = [...before.disk, statement];
    const key = keyOfAll(disk) + this.#voters.recordOf(voter);
    return Object.freeze({
      processes: processes.with(node, { ...before, disk, key, calls: [...before.calls, hear, request.call] }),
      sent: new Map(sent).set(ballot.id, [...alike, ballot]),
    });
  }
}

/** One ballot of each quorum. */
function quorumsOf({ sent }: Network): Ballot[] {
  return [...sent.values()].filter(({ length }) => length >= QUORUM).map(([first]) => first!);
}
