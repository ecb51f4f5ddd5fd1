import { joinMessages, joinStatements, type Sent, type Stated } from '../../services/avalanche/core/joint.ts';
import { withSignature } from '../../services/avalanche/core/statements.ts';
import type { Statement } from '../../services/avalanche/core/types.ts';
import { NO_NODE } from '../types.ts';
import type { World } from '../world.ts';
import { simulatedDigest } from './digest.ts';
import { SIGNATURE, type SimulatedNode } from './node.ts';
import type { Letter } from './types.ts';

/** The timer at which a process speaks. */
export const TURN = 3;
const TURN_US = 3000;

interface Said<What> {
  readonly node: SimulatedNode;
  readonly life: number;
  readonly what: What;
}

/**
 * Joins what honest nodes of one process say within a short time, with the product's own functions. Its nodes still crash, and are cut off,
 * one by one, which is more than can happen to real ones.
 */
export class SimulatedProcess {
  readonly #world: World<Letter>;
  readonly #onSigned: (node: SimulatedNode, statement: Statement) => void;
  readonly #sent: Said<Sent>[] = [];
  readonly #stated: Said<Stated>[] = [];
  readonly counts = { messages: 0, statements: 0 };

  constructor(world: World<Letter>, onSigned: (node: SimulatedNode, statement: Statement) => void) {
    this.#world = world;
    this.#onSigned = onSigned;
  }

  send(node: SimulatedNode, letter: Omit<Sent, 'nodes'>): void {
    this.#add(this.#sent, node, { ...letter, nodes: [node.index] });
  }

  /** @param statement a new report or ballot; everything that the node wrote before is durable */
  state(node: SimulatedNode, statement: Statement): void {
    this.#add(this.#stated, node, { statement, nodes: [node.index] });
  }

  speak(): void {
    const [sent, stated] = [alive(this.#sent.splice(0)), alive(this.#stated.splice(0))];
    const nodeOf = (index: number) => [...sent, ...stated].find(({ node }) => node.index === index)!.node;
    for (const { nodes, to, message } of joinMessages(sent.map(({ what }) => what))) {
      if (nodes.length > 1) this.counts.messages += 1;
      const letter = { type: 'message', from: nodes[0]!, senders: nodes, message } as const;
      // The first sender may be among the receivers of the others.
      for (const index of to) nodeOf(nodes.find((sender) => sender !== index) ?? index).sendAll([index], letter);
    }
    for (const { nodes, statement } of joinStatements(
      stated.map(({ what }) => what),
      simulatedDigest,
    )) {
      if (statement.type === 'preference') continue;
      if (nodes.length > 1) this.counts.statements += 1;
      const [signed, signers] = [withSignature(statement, SIGNATURE), nodes.map(nodeOf)];
      this.#onSigned(signers[0]!, signed);
      // One archive for all of them.
      for (const { archive } of signers) archive.put({ kind: 'binding', statement: signed });
      for (const signer of signers) signer.publish(signed, signer === signers[0] ? undefined : []);
    }
  }

  #add<What>(list: Said<What>[], node: SimulatedNode, what: What): void {
    if (this.#sent.length + this.#stated.length === 0) this.#world.timer(NO_NODE, TURN_US, TURN, this);
    list.push({ node, life: node.life, what });
  }
}

function alive<What>(said: readonly Said<What>[]): Said<What>[] {
  return said.filter(({ node, life }) => node.isUp && node.life === life);
}
