import { idOf, type SignedStatement, UNSIGNED } from '../../../services/avalanche/core/statements.ts';
import type { Ballot, Checkpoint, Height, NodeIndex } from '../../../services/avalanche/core/types.ts';
import type { Space } from '../../space.ts';
import { InvariantError } from '../../types.ts';
import type { AvalancheVariation } from '../types.ts';
import { allCandidates, HEIGHT, HOSTILE, rivalsAt, type Subject, signedBy } from './content.ts';
import { type Call, keyOfAll, type Process, type Request, sign, started, Voters } from './process.ts';
import { checkConsistent, checkJustified, hasQuorum } from './rules.ts';

const OWN = 0;
const OTHERS = [1, 2, 3];

export interface CallerScope {
  readonly name: string;
  readonly views: number;
  readonly heights: number;
  /** So many statements may be on their way to the disk. They get there in any order. */
  readonly writes: number;
  /** Whether the process leads every view; otherwise it leads none. */
  readonly leads?: true;
  /** Whether ballots arrive one by one, its own among them; otherwise whole quorums do. */
  readonly hearsSingly?: true;
  /** Whether it is only asked to notarize, but for any list of reports. */
  readonly anyReports?: true;
}

/** It is frozen, so copies of a state share it. */
interface Situation extends Process {
  /** The height that certificates have led it to. */
  readonly height: Height;
  /** The ballots that it was given since it began that height. */
  readonly heard: readonly Ballot[];
  readonly unstored: readonly SignedStatement[];
}

interface State {
  now: Situation;
}

interface Move {
  readonly name: string;
  /** @returns null if nothing happens */
  readonly make: (now: Situation) => Situation | null;
}

/**
 * One real voter whose caller has all other keys, and makes any call in any order. The process may crash at every step,
 * and start at any height that it had reached. All that it signs must keep the rules of `rules.ts`.
 */
export class CallerSpace implements Space<State, Move> {
  readonly name: string;
  readonly bounds: string;
  readonly cacheFields = [];
  readonly #scope: CallerScope;
  readonly #voters: Voters;
  readonly #heights: readonly Height[];
  /** The moves that every state has. */
  #calls: readonly Move[] | undefined;

  constructor(scope: CallerScope, variation: AvalancheVariation) {
    const { name, views, heights, writes, leads } = scope;
    this.name = name;
    this.bounds = `1 voter of 4, any caller, any number of crashes; views: ${views}, heights: ${heights}, writes at once: ${writes}`;
    this.#scope = scope;
    this.#voters = new Voters(variation, leads ? OWN : HOSTILE, views);
    this.#heights = Array.from({ length: heights }, (_, place) => HEIGHT + place);
  }

  start(): State {
    return { now: Object.freeze(restarted([], HEIGHT)) };
  }

  keyOf({ now }: State): string {
    const voter = this.#voters.of(now);
    const { agreement } = voter;
    const decided = this.#voters.views.map((view) => [agreement.notarized(view), agreement.isSkipped(view)]);
    const heard = new Set(now.heard.map((ballot) => `${ballot.voter}${ballot.signature.length}${ballot.id}`));
    const memory = [this.#voters.recordOf(voter), decided, [...heard].sort()];
    return [now.height, keyOfAll(now.disk), keyOfAll(now.unstored), ...memory].join('|');
  }

  moves({ now }: State): Move[] {
    this.#calls ??= this.#allCalls();
    const unsigned = ballotsOf(now.unstored).map((ballot) => ({ ...ballot, signature: UNSIGNED }));
    const own = this.#scope.hearsSingly ? [...ballotsOf(now.disk), ...unsigned] : [];
    return [
      ...this.#calls,
      ...own.map((ballot) => hear([ballot])),
      ...now.unstored.map(store),
      ...this.#heights.filter((height) => height <= now.height).map(crash),
    ];
  }

  apply(state: State, { make }: Move): boolean {
    const next = make(state.now);
    if (next !== null) state.now = Object.freeze(next);
    return next !== null;
  }

  describe({ name }: Move): string {
    return name;
  }

  #allCalls(): Move[] {
    const voters = this.#voters;
    const ask = (request: Request): Move => ({ name: request.name, make: (now) => this.#ask(now, request) });
    if (this.#scope.anyReports) return voters.toNotarize(allCandidates()).map(ask);
    const rivals = this.#heights.flatMap(rivalsAt);
    const certified = this.#heights.slice(0, -1).map((height) => rivalsAt(height)[0]!.checkpoint);
    const subjects = voters.views.flatMap((view): Subject[] => [
      ...rivals.map(({ checkpoint }) => subjectOf('notarize', checkpoint, view)),
      // A skip of the last view allows nothing within the bounds.
      ...(view > 0 ? [{ kind: 'skip', height: HEIGHT, view: view - 1, checkpoint: '' } as const] : []),
    ]);
    subjects.push(...certified.map((checkpoint) => subjectOf('finalize', checkpoint, 0)));
    const groups = this.#scope.hearsSingly ? OTHERS.map((node) => [node]) : [OTHERS];
    return [
      ...[...voters.toPropose(rivals), ...voters.toNotarize(rivals), ...voters.toEndViews()].map(ask),
      ...subjects.flatMap((subject) => groups.map((nodes) => hear(nodes.map((node) => signedBy(node, subject))))),
      ...certified.flatMap((checkpoint) => [advance(checkpoint, OTHERS), advance(checkpoint, OTHERS.slice(1))]),
    ];
  }

  #ask(now: Situation, { call, candidate }: Request): Situation | null {
    const cast = call(this.#voters.of(now));
    if (cast === null) return null;
    const statement = sign(cast);
    const earlier = [...now.disk, ...now.unstored];
    if (candidate !== undefined && !(candidate.isValid && candidate.checkpoint.height === now.height))
      throw new InvariantError('safety', 'validity', `the process has voted to ${idOf(statement)}`);
    if (statement.type === 'ballot') checkJustified(statement.ballot, now.heard, now.height);
    checkConsistent(statement, earlier);
    if (now.unstored.length === this.#scope.writes || earlier.map(idOf).includes(idOf(statement))) return null;
    return { ...now, calls: [...now.calls, call], unstored: [...now.unstored, statement] };
  }
}

function restarted(disk: Process['disk'], height: Height): Situation {
  return { ...started(OWN, disk, height), height, heard: [], unstored: [] };
}

function subjectOf(kind: Ballot['kind'], { id, height }: Checkpoint, view: number): Subject {
  return { kind, height, view, checkpoint: id };
}

function ballotsOf(statements: readonly SignedStatement[]): Ballot[] {
  return statements.flatMap((statement) => (statement.type === 'ballot' ? [statement.ballot] : []));
}

function hear(ballots: readonly Ballot[]): Move {
  const { id, signature } = ballots[0]!;
  const call: Call = (voter) => ballots.map((ballot) => voter.count(ballot, ballot.view));
  return {
    name: `hear "${id}" from ${ballots.map(({ voter }) => voter).join(', ')}${signature.length > 0 ? '' : ', unsigned'}`,
    make: (now) => ({ ...now, calls: [...now.calls, call], heard: [...now.heard, ...ballots] }),
  };
}

function store(statement: SignedStatement): Move {
  const id = idOf(statement);
  return {
    name: `store and send "${id}"`,
    make: (now) => ({
      ...now,
      disk: [...now.disk, statement],
      unstored: now.unstored.filter((each) => idOf(each) !== id),
    }),
  };
}

function crash(height: Height): Move {
  return { name: `crash, and start at height ${height}`, make: ({ disk }) => restarted(disk, height) };
}

function advance(checkpoint: Checkpoint, signers: readonly NodeIndex[]): Move {
  const subject = subjectOf('finalize', checkpoint, 0);
  const ballots = signers.map((node) => signedBy(node, subject));
  const call: Call = (voter) => voter.advance({ checkpoint, ballots });
  return {
    name: `advance with a certificate of ${checkpoint.id} by ${signers.join(', ')}`,
    make: (now) => {
      const isFinal =
        checkpoint.height === now.height && (hasQuorum(ballots, subject) || hasQuorum(now.heard, subject));
      return { ...now, calls: [...now.calls, call], ...(isFinal && { height: now.height + 1, heard: [] }) };
    },
  };
}
