import { childrenOf, type HashTree, isLeaf, isPrefix } from './hash_tree.ts';
import { CORE_LIMITS, type CoreLimits } from './limits.ts';
import type { Memory } from './memory.ts';
import type { Letter, Message } from './messages.ts';

const HASH_DIGITS = 32;
const SUM_DIGITS = 16;

interface Comparison {
  readonly since: number;
  /** When the last answer came, or the last question was asked. */
  heardMs: number;
  /** Prefixes that were asked for and not answered. */
  readonly open: Set<string>;
  /** Hashes of the operations that the peer has and this node lacked, each with the time when that was discovered. */
  readonly lacking: Map<string, number>;
}

interface Peer {
  heardMs: number;
  comparison: Comparison | null;
  /** When the last completed comparison began. `lacking` holds the operations it found that have not arrived yet. */
  comparedMs: number | null;
  lacking: Map<string, number>;
}

/**
 * Finds what others have and this node lacks, and asks for it: by comparing sums of hashes, from the root of the tree down to where they differ.
 * Every node does that for itself, so that both sides of a partition end with everything. Times are of any clock that only goes forward.
 */
export class Exchange {
  readonly #name: string;
  readonly #operations: HashTree;
  readonly #limits: CoreLimits;
  /** Peers that did not send what they were asked for come last. */
  readonly #peers = new Map<string, Peer>();
  /** Requested hashes, with the peer that was asked, and when. */
  readonly #wanted = new Map<string, { readonly of: string; readonly askedMs: number }>();
  /** When this node last had everything that some other node had; null before that. */
  completeMs: number | null = null;

  /** @param name tells the nodes of a graph apart */
  constructor(name: string, operations: HashTree, limits = CORE_LIMITS) {
    this.#limits = limits;
    this.#name = name;
    this.#operations = operations;
  }

  /** Other nodes that sent something lately. */
  peers(nowMs: number): readonly string[] {
    return [...this.#peers].filter(([, { heardMs }]) => nowMs - heardMs < this.#limits.goneMs).map(([name]) => name);
  }

  /** Operations that others are known to have, and since when the first of them has been missing. */
  missing(nowMs: number): { readonly count: number; readonly seconds: number } {
    const hashes = new Map<string, number>();
    for (const name of this.peers(nowMs))
      for (const [hash, since] of this.#peers.get(name)!.lacking) {
        if (this.#operations.get(hash) === undefined) hashes.set(hash, Math.min(since, hashes.get(hash) ?? since));
      }
    const since = [...hashes.values()].reduce((least, each) => Math.min(least, each), nowMs);
    return { count: hashes.size, seconds: (nowMs - since) / 1000 };
  }

  hello(memory: Memory): Extract<Message, { kind: 'hello' }> {
    return { kind: 'hello', root: this.#operations.root, memory };
  }

  /**
   * Handles a letter of the exchange and returns the messages to send. The caller passes operations to the replica
   * instead, and then calls `applied`.
   */
  receive(letter: Exclude<Letter, { kind: 'operations' }>, nowMs: number): readonly Message[] {
    if ('to' in letter && letter.to !== this.#name) return [];
    switch (letter.kind) {
      case 'hello':
        return this.#hello(letter.from, letter.root, nowMs);
      case 'ask':
        return this.#answers(letter.from, letter.prefixes);
      case 'answer':
        return this.#compare(letter, nowMs);
      case 'want':
        return this.#wantedBy(letter.from, letter.hashes);
      case 'unsent':
        for (const hash of [...letter.left, ...letter.gone]) this.#wanted.delete(hash);
        for (const hash of letter.gone) this.#peers.get(letter.from)?.lacking.delete(hash);
        return this.#want(nowMs);
    }
  }

  /** Call when operations have arrived, whether or not they are kept. Returns requests for those still missing. */
  applied(hashes: readonly string[], nowMs: number): readonly Message[] {
    for (const { lacking } of this.#peers.values())
      if (lacking.size > 0) for (const hash of hashes) lacking.delete(hash);
    const before = this.#wanted.size;
    if (before === 0) return [];
    for (const hash of hashes) this.#wanted.delete(hash);
    const { size } = this.#wanted;
    // The next ones are asked for while the last ones are under way; some never come, since the peer has something later by now.
    const half = this.#limits.wantedOperations / 2;
    return size === 0 || (size <= half && before > half) ? this.#want(nowMs) : [];
  }

  #peer(name: string): Peer {
    let peer = this.#peers.get(name);
    if (peer === undefined) {
      peer = { heardMs: 0, comparison: null, comparedMs: null, lacking: new Map() };
      this.#peers.set(name, peer);
    }
    return peer;
  }

  #hello(from: string, root: string, nowMs: number): readonly Message[] {
    const peer = this.#peer(from);
    peer.heardMs = nowMs;
    // Under load the roots are seldom equal: some operations are still on their way to the peer.
    if (this.#operations.includes(root)) {
      this.completeMs = nowMs;
      peer.comparison = null;
      peer.lacking.clear();
      return [];
    }
    // A large graph takes many answers. What got lost is asked for again, not everything.
    if (peer.comparison !== null && nowMs - peer.comparison.heardMs < this.#limits.requestTimeoutMs) return [];
    peer.comparison ??= { since: nowMs, heardMs: nowMs, open: new Set(['']), lacking: new Map() };
    peer.comparison.heardMs = nowMs;
    return [{ kind: 'ask', to: from, prefixes: [...peer.comparison.open] }];
  }

  #answers(to: string, prefixes: readonly string[]): readonly Message[] {
    const answers: Message[] = [];
    let [sums, hashes, characters]: [Record<string, string>, Record<string, string>, number] = [{}, {}, 0];
    for (const prefix of new Set(prefixes)) {
      if (!isPrefix(prefix)) continue;
      const isListed = isLeaf(prefix) || this.#operations.count(prefix) <= this.#limits.listedHashes;
      const content = isListed
        ? this.#operations.hashes(prefix).join('')
        : childrenOf(prefix)
            .map((child) => this.#operations.sum(child))
            .join('');
      if (characters > 0 && characters + content.length > this.#limits.messageCharacters) {
        answers.push({ kind: 'answer', to, sums, hashes });
        [sums, hashes, characters] = [{}, {}, 0];
      }
      (isListed ? hashes : sums)[prefix] = content;
      characters += content.length + prefix.length;
    }
    return [...answers, { kind: 'answer', to, sums, hashes }];
  }

  #wantedBy(to: string, hashes: readonly string[]): readonly Message[] {
    const texts: string[] = [];
    const [left, gone]: [string[], string[]] = [[], []];
    let characters = 0;
    for (const hash of hashes) {
      const text = this.#operations.get(hash)?.text;
      if (text === undefined) gone.push(hash);
      else if (characters > this.#limits.sentCharacters) left.push(hash);
      else {
        texts.push(text);
        characters += text.length;
      }
    }
    const isAll = left.length === 0 && gone.length === 0;
    return [...inMessages(texts, this.#limits), ...(isAll ? [] : [{ kind: 'unsent', to, left, gone } as const])];
  }

  #compare({ from, sums, hashes }: Extract<Letter, { kind: 'answer' }>, nowMs: number): readonly Message[] {
    const peer = this.#peer(from);
    const { comparison } = peer;
    if (comparison === null) return [];
    comparison.heardMs = nowMs;
    const next: string[] = [];
    for (const [prefix, content] of Object.entries(sums)) {
      if (!comparison.open.delete(prefix) || isLeaf(prefix)) continue;
      const theirs = piecesOf(content, SUM_DIGITS);
      next.push(...childrenOf(prefix).filter((child, place) => theirs[place] !== this.#operations.sum(child)));
    }
    for (const [prefix, content] of Object.entries(hashes)) {
      if (!comparison.open.delete(prefix)) continue;
      for (const hash of piecesOf(content, HASH_DIGITS))
        if (this.#operations.get(hash) === undefined) comparison.lacking.set(hash, peer.lacking.get(hash) ?? nowMs);
    }
    for (const prefix of next) comparison.open.add(prefix);
    if (next.length > 0) return [{ kind: 'ask', to: from, prefixes: next }];
    if (comparison.open.size > 0) return [];
    peer.comparison = null;
    peer.lacking = comparison.lacking;
    peer.comparedMs = comparison.since;
    return this.#want(nowMs);
  }

  /** Asks for missing operations, except those that were requested a moment ago. */
  #want(nowMs: number): readonly Message[] {
    for (const [hash, { of, askedMs }] of this.#wanted) {
      if (nowMs - askedMs < this.#limits.requestTimeoutMs) continue;
      this.#wanted.delete(hash);
      this.#putLast(of);
    }
    const messages: Message[] = [];
    for (const [to, { lacking, comparedMs, heardMs }] of this.#peers) {
      if (nowMs - heardMs >= this.#limits.goneMs) continue;
      const hashes: string[] = [];
      for (const hash of lacking.keys()) {
        if (this.#wanted.size >= this.#limits.wantedOperations) break;
        if (this.#operations.get(hash) !== undefined) lacking.delete(hash);
        else if (!this.#wanted.has(hash)) {
          this.#wanted.set(hash, { of: to, askedMs: nowMs });
          hashes.push(hash);
        }
      }
      if (hashes.length > 0) messages.push({ kind: 'want', to, hashes });
      else if (lacking.size === 0 && comparedMs !== null) this.completeMs = Math.max(comparedMs, this.completeMs ?? 0);
    }
    return messages;
  }

  #putLast(name: string): void {
    const peer = this.#peer(name);
    this.#peers.delete(name);
    this.#peers.set(name, peer);
  }
}

/** Operations for everybody, in messages of bounded size. */
export function inMessages(texts: readonly string[], { messageCharacters } = CORE_LIMITS): readonly Message[] {
  const messages: Message[] = [];
  let [part, characters]: [string[], number] = [[], 0];
  for (const text of texts) {
    if (part.length > 0 && characters + text.length > messageCharacters) {
      messages.push({ kind: 'operations', texts: part });
      [part, characters] = [[], 0];
    }
    part.push(text);
    characters += text.length;
  }
  return part.length === 0 ? messages : [...messages, { kind: 'operations', texts: part }];
}

function piecesOf(text: string, digits: number): string[] {
  return Array.from({ length: Math.floor(text.length / digits) }, (_, place) =>
    text.slice(place * digits, (place + 1) * digits),
  );
}
