import { Accomplices, type Spoken } from '../../../../services/avalanche/core/byzantine/accomplices.ts';
import { TOLD } from '../../../../services/avalanche/core/consensus.ts';
import { Outbox, Requests } from '../../../../services/avalanche/core/outbox.ts';
import { Round, type RoundParts } from '../../../../services/avalanche/core/round.ts';
import { consensusRules } from '../../../../services/avalanche/core/rules.ts';
import { heightOf, idOf, withSignature } from '../../../../services/avalanche/core/statements.ts';
import type { Ballot, Id, Input, NodeIndex, Output } from '../../../../services/avalanche/core/types.ts';
import { Pacer } from '../../../../services/avalanche/host/pacer.ts';
import type { RepeatableStatement } from '../../../../services/avalanche/host/repeat_filter.ts';
import { LOST } from '../../../cluster/links.ts';
import type { Micros } from '../../../types.ts';
import { simulatedDigest } from '../../digest.ts';
import { SIGNATURE } from '../../node.ts';
import { BYTES } from '../costs.ts';
import { CHECKED, PROGRESS, STATEMENT } from './events.ts';
import type { Host } from './host.ts';
import type { Shown } from './ledger.ts';
import type { Said } from './messages.ts';

const ASK_AGAIN_US = 100_000;
const TICK: Input = { type: 'tick' };
const NO_LOOSE = new Map<never, never>();
/**
 * A stub of the graph: the `Ledger` holds the contents of reports. The single tip makes a report differ from the empty
 * report of an equivocator.
 */
const GRAPH: RoundParts['graph'] = {
  tips: () => ['shown'],
  loose: () => NO_LOOSE,
  isKnown: () => true,
  isMissing: () => false,
  missing: () => [],
};

/** The core's `Round` of one process, with what the host does around it. */
export class Checkpoints {
  readonly #process: Host;
  readonly #parts: RoundParts;
  readonly #requests: Requests;
  readonly #validators: readonly NodeIndex[];
  #pacer!: Pacer<Said>;
  #accomplices: Accomplices | null = null;
  #round: Round;
  /** For the height after this round. */
  #early: Said[] = [];
  /** The statements that this process has signed in this round. */
  readonly #said = new Map<Id, Said>();
  #shown: Shown | undefined;
  #askedUs: Micros = -ASK_AGAIN_US;

  constructor(host: Host) {
    const { shared, electorate } = host.network;
    const { perProcess, stakes } = electorate;
    const conflicts = {
      get size() {
        return host.vertices.transactions;
      },
      hold: () => this.#hold(),
    };
    const nodes = Array.from({ length: perProcess }, (_, place) => host.index * perProcess + place);
    const config = { ...shared.parameters, stakes, index: nodes[0]!, nodes };
    this.#process = host;
    this.#validators = nodes;
    this.#parts = {
      config,
      electorate,
      digest: simulatedDigest,
      rules: consensusRules,
      chain: host,
      conflicts,
      graph: GRAPH,
    };
    this.#requests = new Requests(shared.parameters.repeatTicks);
    this.#round = new Round(this.#parts, 0);
  }

  get view(): number {
    return this.#round.view;
  }

  start(): void {
    const { machines, index } = this.#process;
    this.#pacer = new Pacer(index, machines.count, (said, to) => this.#send(said, to));
  }

  /** @param isHostile of the nodes of the electorate */
  misbehave(isHostile: (node: NodeIndex) => boolean): void {
    const { attacks, network } = this.#process;
    const nodes = this.#validators;
    if (attacks.checkpoints === undefined && this.#accomplices === null) return;
    const host = this.#process;
    const core = {
      step: (input: Input) => this.#stepRound(input),
      get height() {
        return host.height;
      },
    };
    const validators = network.electorate.stakes.length;
    const parts = { core, nodes, validators, digest: simulatedDigest, random: network.random };
    const { checkpoints } = attacks;
    this.#accomplices = new Accomplices(parts, nodes.filter(isHostile), { checkpoints }, this.#accomplices);
  }

  /** The core has had a vertex with so many transactions. */
  yieldTo(transactions: number): void {
    this.#pacer.yieldTo(transactions);
  }

  /** A poll was repeated. */
  hurry(): void {
    this.#round.hurry();
  }

  onTick(): void {
    this.#pacer.tick(this.#process.machines.now / 1000);
    this.#step(TICK);
    if (this.#process.tick % this.#parts.config.repeatTicks === 0) this.#tellProgress();
  }

  arrived(said: Said, from: number): void {
    const { machines, index, costs, vertices } = this.#process;
    machines.received(index, said.bytes);
    vertices.heardOf(from);
    if (said.taken[index] === 0) machines.post(index, costs.check(1), CHECKED, 0, said);
  }

  take(said: Said): void {
    const { index, costs } = this.#process;
    const ahead = said.height - this.#round.height;
    if (said.taken[index] === 1 || ahead < 0 || ahead > 1) return;
    said.taken[index] = 1;
    costs.takeStatement(said.input.statement.type !== 'ballot');
    if (ahead === 1) this.#early.push(said);
    else this.#step(said.input);
  }

  /** Another process has said how far it is: helps it on, or catches up. */
  compare(peer: number): void {
    const { machines, index, network, height, vertices } = this.#process;
    const other = network.processes[peer]!;
    machines.received(index, BYTES.progress);
    vertices.heardOf(peer);
    if (other.height > height) this.#catchUp(other);
    else if (other.height < height || other.view > this.view)
      machines.transmit(index, peer, BYTES.progress, PROGRESS, index, null);
    else if (other.view < this.view) {
      const ballots = this.#round.admission(other.view);
      machines.send(index, peer, BYTES.ballots(ballots.length), () => other.checkpoints.admit(ballots));
    }
  }

  /** Takes the ballots by which a process in a later view lets this one follow. */
  admit(ballots: readonly Ballot[]): void {
    for (const ballot of ballots) this.#step({ type: 'statement', statement: { type: 'ballot', ballot } });
  }

  #hold(): void {
    const { conflicts, vertices, network } = this.#process;
    const { hasRivals } = network.shared;
    const preferred = hasRivals ? [...conflicts.values()].filter(({ isPreferred }) => isPreferred) : [];
    conflicts.hold();
    this.#shown = {
      vertices: vertices.known,
      count: hasRivals ? 0 : vertices.known.length,
      transactions: preferred.map(({ transaction }) => transaction),
    };
  }

  /** Steps the round as `Consensus` does. */
  #stepRound(input: Input): Output {
    const { tick } = this.#process;
    const round = this.#round;
    const outbox = new Outbox(this.#requests, tick);
    if (input.type === 'found') for (const report of input.reports) round.found(report);
    else if (input.type !== 'statement') this.#tickRound(outbox);
    else if (heightOf(input.statement) === round.height) round.receive(input.statement, outbox);
    round.advance(tick, outbox);
    return outbox.toOutput();
  }

  #tickRound(outbox: Outbox): void {
    const { tick } = this.#process;
    this.#round.tick(tick, outbox);
    if (tick % this.#parts.config.repeatTicks !== 0) return;
    this.#requests.forget(tick);
    this.#round.askAll(outbox);
    if (this.#round.isSlow(tick)) for (const statement of this.#round.own) outbox.state(statement);
  }

  #step(input: Input): void {
    const { network } = this.#process;
    const { statements, wanted, evidence } = this.#accomplices?.step(input) ?? this.#stepRound(input);
    for (const { type } of evidence) network.shared.metrics.evidence.inc({ type });
    for (const { ids, from } of wanted) this.#find(ids, Math.floor(from / this.#validators.length));
    for (const stated of statements) this.#say(stated);
    const certificate = this.#round.certificate();
    if (certificate === null) return;
    network.ledger.certified(certificate);
    this.#next();
  }

  #next(): void {
    const { network, tick } = this.#process;
    this.#process.apply(network.ledger.at(this.#round.height));
    this.#round = new Round(this.#parts, tick);
    this.#said.clear();
    for (const { input } of this.#early.splice(0)) this.#step(input);
  }

  #say({ statement, to, isLie }: Spoken['statements'][number]): void {
    const { machines, index, costs } = this.#process;
    const known = this.#said.get(idOf(statement));
    const said = known ?? this.#signed(statement as RepeatableStatement, isLie ? undefined : this.#shown);
    machines.at(index, known === undefined ? costs.sign() : machines.resources.freeAt(index), () => {
      if (to !== undefined) this.#send(said, new Set(to.map((node) => Math.floor(node / this.#validators.length))));
      else if (statement.type === 'proposal') this.#pacer.sendAtOnce(said);
      else this.#pacer.add(said, known !== undefined);
      if (!isLie) this.take(said);
    });
  }

  #signed(unsigned: RepeatableStatement, shown: Shown | undefined): Said {
    const { machines, network } = this.#process;
    const statement = withSignature(unsigned, SIGNATURE);
    const isReport = statement.type === 'report';
    const said: Said = {
      input: { type: 'statement', statement },
      height: heightOf(statement),
      bytes: BYTES.statement(statement) + (isReport ? BYTES.want(shown?.transactions.length ?? 0) : 0),
      taken: new Uint8Array(machines.count),
    };
    if (isReport) network.ledger.addReport(statement.report, shown);
    this.#said.set(idOf(statement), said);
    return said;
  }

  /** A repeat costs both sides, and changes nothing where it is known. */
  #send(said: Said, processes: Iterable<number>): void {
    const { machines, index } = this.#process;
    for (const to of processes)
      if (said.taken[to] === 0) machines.transmit(index, to, said.bytes, STATEMENT, index, said);
      else if (machines.depart(index, to, said.bytes) !== LOST) machines.received(to, said.bytes);
  }

  #tellProgress(): void {
    const { machines, index, network } = this.#process;
    for (let told = 0; told < TOLD && machines.count > 1; told++) {
      const peer = (index + network.random.integer(1, machines.count)) % machines.count;
      machines.transmit(index, peer, BYTES.progress, PROGRESS, index, null);
    }
  }

  /** Reports that a proposal names. */
  #find(ids: readonly Id[], peer: number): void {
    const { machines, index, network, costs } = this.#process;
    const found = ids.flatMap((id) => network.ledger.report(id) ?? []);
    const bytes = found.reduce((sum, report) => sum + BYTES.report(report), 0);
    machines.send(index, peer, BYTES.want(ids.length), () =>
      machines.send(peer, index, bytes, () =>
        machines.at(index, costs.check(found.length), () => {
          const reports = found.filter(({ height }) => height === this.#round.height);
          this.#step({ type: 'found', vertices: [], reports });
        }),
      ),
    );
  }

  #catchUp(other: Host): void {
    const { machines, index, network, costs, height: known } = this.#process;
    if (machines.now < this.#askedUs + ASK_AGAIN_US) return;
    this.#askedUs = machines.resources.freeAt(index) + machines.links.roundTripUs(index, other.index);
    machines.send(index, other.index, BYTES.want(0), () => {
      const { height } = other;
      const decisions = Array.from({ length: height - known }, (_, i) => network.ledger.at(known + 1 + i));
      const bytes = decisions.reduce((sum, each) => sum + each.bytes, 0);
      machines.send(other.index, index, bytes, () => {
        const news = decisions.filter((each) => each.height > this.#process.height);
        this.#askedUs = costs.check(news.reduce((sum, { ballots }) => sum + ballots, 0));
        machines.at(index, this.#askedUs, () => {
          while (this.#process.height < height) this.#next();
        });
      });
    });
  }
}
