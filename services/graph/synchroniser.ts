import type { Logger } from '../kit/logger.ts';
import { recordSpan } from '../kit/spans.ts';
import { Exchange, inMessages } from './core/exchange.ts';
import { EMPTY_ROOT } from './core/hash_tree.ts';
import { forgettable, mayBringBack } from './core/memory.ts';
import { type Letter, type Message, readLetter } from './core/messages.ts';
import { type Entry, type HashText, unsealReceived } from './core/operation.ts';
import { Mesh } from './gun/mesh.ts';
import { RelayLink } from './gun/relay_link.ts';
import type { GraphMetrics } from './metrics.ts';
import type { StoredReplica } from './storage/stored_replica.ts';

export interface SynchroniserOptions {
  /** Name of this node. */
  readonly name: string;
  readonly relays: readonly string[];
  readonly relayToken: string | null;
  /** See `--retention-seconds`. */
  readonly retentionSeconds: number;
  readonly stored: StoredReplica;
  readonly hashText: HashText;
  readonly logger: Logger;
  readonly metrics: GraphMetrics;
  /** Only with `--faults`. */
  readonly decorators?: SyncDecorators;
}

/** The hooks through which faults are injected into a node's messages. */
export interface SyncDecorators {
  /** Changes a received message before it is read. */
  deliver(text: string, next: (text: string) => void): void;
  /** Changes a message before it is sent; null to drop it. */
  send(message: Message, text: string): string | null;
  /** Changes an operation of another node before it is applied. */
  copy(entry: Entry): Entry;
}

const HELLO_MS = 1000;
/** Traces that one message continues. */
const TRACES_MAX = 16;
/** A node with the same name that is silent for this long counts as gone. */
const TWIN_MS = 5000;
/** Within this time a node gets a message from every running node. */
const MEETING_MS = 5000;
/** How far the time of an operation from another node may be ahead. No clock is that wrong by accident, and later changes need room for later times. */
const AHEAD_US_MAX = 365 * 86_400 * 1_000_000;

/** Exchanges operations with the other nodes: sends its own, takes theirs, and asks for missing ones. */
export class Synchroniser {
  readonly #options: SynchroniserOptions;
  readonly #exchange: Exchange;
  readonly #mesh: Mesh;
  readonly #links: readonly RelayLink[];
  readonly #timer: NodeJS.Timeout;
  /** When another node with the same name last sent something. */
  #twinMs: number | null = null;
  /** Nodes with which nothing is exchanged: when they last sent something, and whether this node is the one that was offline. */
  readonly #parted = new Map<string, { readonly heardMs: number; readonly isOurs: boolean }>();
  readonly #openedMs = performance.now();
  /** When any other node last sent something. */
  #heardMs = performance.now();

  constructor(options: SynchroniserOptions) {
    const { name, relays, relayToken, stored, logger, metrics, decorators } = options;
    this.#options = options;
    this.#exchange = new Exchange(name, stored.replica.operations);
    const heard = (text: string) => this.#receive(text);
    this.#mesh = new Mesh({
      onText: (text) => (decorators === undefined ? heard(text) : decorators.deliver(text, heard)),
      onRefused: (count) => metrics.refused.inc({ reason: 'frame' }, count),
    });
    const onConnected = () => this.#greet();
    this.#links = relays.map((url) => new RelayLink({ url, token: relayToken, mesh: this.#mesh, logger, onConnected }));
    this.#timer = setInterval(() => this.#greet(), HELLO_MS);
  }

  get links(): readonly RelayLink[] {
    return this.#links;
  }

  /** Names of running nodes with which nothing is exchanged: see `Memory`. */
  get parted(): readonly string[] {
    const now = performance.now();
    return [...this.#parted].filter(([, { heardMs }]) => now - heardMs < TWIN_MS).map(([name]) => name);
  }

  /** Forgets old removals, while this node lacks nothing, or has been alone for long. */
  forget(): void {
    const { stored, retentionSeconds } = this.#options;
    const isAlone = performance.now() - this.#heardMs > 2000 * retentionSeconds;
    stored.prune(forgettable(isAlone ? Date.now() * 1000 : stored.completeUntil, this.#retention));
  }

  get peers(): readonly string[] {
    return this.#exchange.peers(performance.now());
  }

  get missing(): { readonly count: number; readonly seconds: number } {
    return this.#exchange.missing(performance.now());
  }

  /** Whether another running node has the same name. */
  get hasTwin(): boolean {
    return this.#twinMs !== null && performance.now() - this.#twinMs < TWIN_MS;
  }

  /** Seconds since this node last had everything that another one had; null before the first time. */
  get completeSecondsAgo(): number | null {
    const { completeMs } = this.#exchange;
    return completeMs === null ? null : (performance.now() - completeMs) / 1000;
  }

  /** Sends durable operations to all nodes. */
  publish(entries: readonly Entry[], traces: readonly string[]): void {
    const messages = inMessages(entries.map(({ text }) => text));
    const carrier = traces.length === 0 ? undefined : messages.at(-1);
    this.#send(messages.map((it) => (it === carrier ? { ...it, traces: traces.slice(0, TRACES_MAX) } : it)));
  }

  close(): void {
    clearInterval(this.#timer);
    for (const link of this.#links) link.close();
  }

  #greet(): void {
    this.#send([this.#exchange.hello(this.#options.stored.memory)]);
  }

  #send(messages: readonly Message[]): void {
    const { name, decorators } = this.#options;
    for (const message of messages) {
      const text = JSON.stringify({ from: name, ...message });
      const sent = decorators === undefined ? text : decorators.send(message, text);
      if (sent !== null) this.#mesh.send(sent);
    }
  }

  #receive(text: string): void {
    const { name, metrics, logger } = this.#options;
    const letter = readLetter(text);
    if (letter === null) {
      metrics.refused.inc({ reason: 'letter' });
      logger.warn({ beginning: text.slice(0, 80) }, 'ignored a message that cannot be read');
      return;
    }
    // GUN does not return a node's own messages, so this one is from another node.
    if (letter.from === name) {
      if (this.#twinMs === null) logger.error(`another node has the name ${name}: give one of them another --node-id`);
      this.#twinMs = performance.now();
    }
    this.#answer(letter);
  }

  #answer(letter: Letter): void {
    const now = performance.now();
    if (letter.kind === 'hello' && !this.#meets(letter)) return;
    // Their operations would bring back what was removed.
    if (this.#parted.has(letter.from)) return;
    this.#heardMs = now;
    if (letter.kind === 'operations') {
      this.#send(this.#exchange.applied(this.#take(letter.texts), now));
      for (const traceparent of letter.traces?.slice(0, TRACES_MAX) ?? []) recordSpan('apply change', traceparent, now);
    } else this.#send(this.#exchange.receive(letter, now));
    this.#noteComplete();
  }

  #take(texts: readonly string[]): readonly string[] {
    const { hashText, metrics, logger, stored, decorators } = this.#options;
    const entries: Entry[] = [];
    for (const text of texts) {
      const entry = unsealReceived(text, hashText);
      const isPossible = entry !== null && entry.operation.time < Date.now() * 1000 + AHEAD_US_MAX;
      if (isPossible) entries.push(decorators?.copy(entry) ?? entry);
      else {
        metrics.refused.inc({ reason: 'operation' });
        logger.warn({ beginning: text.slice(0, 80) }, 'ignored an operation that cannot be read');
      }
    }
    stored.take(entries);
    return entries.map(({ hash }) => hash);
  }

  get #retention(): number {
    return this.#options.retentionSeconds * 1_000_000;
  }

  /** @returns whether the two may exchange what they have; see `Memory` */
  #meets({ from, root, memory: theirs }: Extract<Letter, { kind: 'hello' }>): boolean {
    const { stored, logger, metrics } = this.#options;
    const now = Date.now() * 1000;
    // The sender was offline for long. Just after a start, this node first listens to nodes that were not.
    const isOld = root !== EMPTY_ROOT && theirs.completeUntil < now - this.#retention;
    if (isOld && performance.now() - this.#openedMs < MEETING_MS) return false;
    // Only a node with a wrong clock forgets that early, so it is ignored.
    const isPlausible = theirs.prunedUntil < now - this.#retention;
    const isOurs =
      isPlausible && stored.replica.operations.size > 0 && mayBringBack(stored.memory, theirs, this.#retention);
    const isTheirs = root !== EMPTY_ROOT && mayBringBack(theirs, stored.memory, this.#retention);
    if (!isOurs && !isTheirs) {
      if (this.#parted.delete(from)) logger.info({ peer: from }, 'resumed syncing with a peer');
      if (isPlausible) stored.prune(theirs.prunedUntil, true);
      return true;
    }
    metrics.refused.inc({ reason: 'parted' });
    if (!this.#parted.has(from)) {
      const who = isOurs ? 'this node was' : `${from} was`;
      logger.error({ peer: from }, `parted from ${from}: ${who} offline for longer than deletions are remembered`);
    }
    this.#parted.set(from, { heardMs: performance.now(), isOurs });
    return false;
  }

  /** While others exclude this node, it does not know what they have. */
  #noteComplete(): void {
    const { stored } = this.#options;
    const { completeMs } = this.#exchange;
    if (completeMs === null || [...this.#parted.values()].some(({ isOurs }) => isOurs)) return;
    const time = Math.floor(Date.now() - performance.now() + completeMs) * 1000;
    stored.completeUntil = Math.max(stored.completeUntil, time);
  }
}
