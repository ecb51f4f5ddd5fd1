import { inputsOf } from '../../services/avalanche/core/inputs.ts';
import { signersOf } from '../../services/avalanche/core/statements.ts';
import type { Id, Input, NodeIndex, Output, Transaction } from '../../services/avalanche/core/types.ts';
import { violated } from '../types.ts';
import { Duties, type Vote } from './duties.ts';
import type { SimulatedNode } from './node.ts';
import type { AvalancheSetup } from './types.ts';

/** The honest processes that have cast one vote. */
interface Support {
  readonly processes: Set<SimulatedNode>;
  stake: number;
}

/**
 * Checks each step of the argument in `services/avalanche/core/parameters.md`, after every step of an honest process.
 * A transaction is strong once honest nodes with more than two thirds of all stake have voted for it in one vertex.
 */
export class Argument {
  readonly #setup: AvalancheSetup;
  readonly #total: number;
  readonly #duties = new Map<SimulatedNode, Duties>();
  /** By vertex and transaction. */
  readonly #support = new Map<string, Support>();
  /** By the input that it spends. */
  readonly #strong = new Map<string, Id>();
  readonly #finals = new Map<string, Id>();
  /** The votes that made a transaction strong which is not final yet. */
  readonly #owed = new Map<Id, Vote>();
  readonly counts = { 'checked.votes': 0, 'checked.strong': 0 };

  constructor(setup: AvalancheSetup) {
    this.#setup = setup;
    this.#total = setup.core.stakes.reduce((sum, stake) => sum + stake, 0);
  }

  started(node: SimulatedNode): void {
    const onBreach = (duty: string, message: string) => violated(duty, `node ${node.index} ${message}`);
    const duties = this.#duties.get(node) ?? new Duties(this.#setup.core, onBreach);
    this.#duties.set(node, duties);
    for (const vote of duties.started(node)) this.#count(node, vote);
    this.counts['checked.votes'] += duties.size;
    this.stored(node);
  }

  stepped(node: SimulatedNode, input: Input, output: Output): void {
    // Hostile nodes of the process may lie, or send an old report that they have withheld.
    const isHonest = (signer: NodeIndex) => this.#setup.adversary?.nodes.includes(signer) !== true;
    const statements = output.statements.filter(
      ({ statement }) => statement.type !== 'report' || signersOf(statement.report).some(isHonest),
    );
    for (const vote of this.#duties.get(node)!.stepped(node, input, { ...output, statements })) this.#count(node, vote);
    this.stored(node);
  }

  /** More certificates may be durable. */
  stored(node: SimulatedNode): void {
    this.#duties.get(node)!.stored(node, node.storedHeight);
  }

  /** Step 1: a transaction with enough votes is strong. Holds while the threshold tolerates the adversary. */
  accepted(index: NodeIndex, transaction: Transaction): void {
    if (this.#strong.get(inputsOf(transaction)[0]!) !== transaction.id)
      violated('strong', `node ${index} relies on ${transaction.id} with the votes of too few honest nodes`);
  }

  /** Steps 2 and 3: no rival of a strong transaction is final, by a majority or as a contested one. */
  final(transaction: Transaction): void {
    this.#owed.delete(transaction.id);
    for (const input of inputsOf(transaction)) {
      this.#finals.set(input, transaction.id);
      this.#checkInput(input);
    }
  }

  /** Step 4: a strong transaction is final one checkpoint after the last on which nodes vote on its vertex. */
  reached({ index, core }: SimulatedNode): void {
    for (const { vertex, transaction } of this.#owed.values())
      if (core.height > vertex.height + this.#setup.core.limits.votingHeights)
        violated('strong', `${transaction.id} is strong, and not final at checkpoint ${core.height} of node ${index}`);
  }

  #count(node: SimulatedNode, vote: Vote): void {
    const { core, adversary } = this.#setup;
    const { vertex, transaction } = vote;
    const key = `${vertex.id}/${transaction.id}`;
    const support = this.#support.get(key) ?? { processes: new Set(), stake: 0 };
    this.#support.set(key, support);
    if (support.processes.has(node)) return;
    support.processes.add(node);
    for (const each of node.nodes) if (adversary?.nodes.includes(each) !== true) support.stake += core.stakes[each]!;
    if (3 * support.stake > 2 * this.#total) this.#becomesStrong(vote);
  }

  #becomesStrong(vote: Vote): void {
    const { id } = vote.transaction;
    const inputs = inputsOf(vote.transaction);
    if (this.#strong.get(inputs[0]!) === id) return;
    this.counts['checked.strong'] += 1;
    for (const input of inputs) {
      const rival = this.#strong.get(input);
      if (rival !== undefined) violated('strong', `the rivals ${rival} and ${id} are both strong`);
      this.#strong.set(input, id);
      this.#checkInput(input);
    }
    if (!this.#finals.has(inputs[0]!)) this.#owed.set(id, vote);
  }

  #checkInput(input: string): void {
    const strong = this.#strong.get(input);
    const final = this.#finals.get(input);
    if (strong !== undefined && final !== undefined && strong !== final)
      violated('strong', `${strong} is strong, and its rival ${final} is final`);
  }
}
