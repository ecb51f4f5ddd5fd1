/** Talks to the gateway's program through its standard input and output. `tools/link_filter/gateway.go` has the program. */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface, type Interface } from 'node:readline';
import { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { within } from '../../../../basics/within.ts';
import { dockerError } from '../../../programs/docker.ts';

const ANSWER_MS = 120_000;

export interface Plan {
  /** `own` is the gateway's address with the length of the prefix. An internal network may have no `router`. */
  readonly networks: readonly { readonly own: string; readonly router: string }[];
  /** The address in the copy to which each port of the gateway leads. */
  readonly entrances: Readonly<Record<number, string>>;
}

/** A connection that a container has opened, or its datagrams to one address. */
export interface Call {
  readonly protocol: 'tcp' | 'udp';
  /** The container's name in Docker's DNS. Absent if it has already ended. */
  readonly from?: string;
  /** An IP address, or the name of the receiver or of the Docker host. */
  readonly host: string;
  readonly port: number;
}

/** An address to which the gateway relays a call, a function that takes the call here, or undefined to refuse it. */
export type Decision = string | ((stream: Duplex) => void) | undefined;

/** A line about one call. Data is in Base64. A note with only an id ends the call. */
type Note = {
  readonly id: number;
  readonly to?: string;
  readonly isTunnel?: true;
  readonly isReset?: boolean;
  readonly data?: string;
  readonly hearsBroadcasts?: true;
} & Partial<Call>;

export class GatewayProgram {
  /** Rejects when the program has ended. */
  readonly ended: Promise<never>;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #lines: Interface;
  readonly #tunnels = new Map<number, Duplex>();

  /** @param words those of `docker` that run it. It ends when this process does, since its standard input then closes. */
  constructor(words: readonly string[]) {
    this.#child = spawn('docker', words, { env: process.env, detached: true });
    this.#child.stdin.on('error', () => undefined);
    this.#lines = createInterface(this.#child.stdout);
    this.ended = Promise.all([text(this.#child.stderr), once(this.#child, 'close')]).then(([complaints]) => {
      throw dockerError("the copy's gateway", complaints.replaceAll(/^WARNING: .*/gm, ''));
    });
    this.ended.catch(() => undefined);
  }

  /** Resolves when the program runs, with the address of the Docker host, and whether that would hear the copy's broadcasts. */
  async started(signal: AbortSignal): Promise<{ host: string; hearsBroadcasts: boolean }> {
    const { host, hearsBroadcasts = false } = await this.#nextNote(signal);
    return { host: host!, hearsBroadcasts };
  }

  /** Resolves when the plan is in force. */
  async follow(plan: Plan, decide: (call: Call) => Promise<Decision>, signal: AbortSignal): Promise<void> {
    this.#child.stdin.write(`${JSON.stringify(plan)}\n`);
    await this.#nextNote(signal);
    this.#lines.on('line', async (line) => {
      const { id, data, ...call } = JSON.parse(line) as Note;
      if (call.protocol === undefined) return this.#tunnels.get(id)?.push(data ? Buffer.from(data, 'base64') : null);
      const decision = await decide(call as Call).catch(() => undefined);
      if (typeof decision === 'function') decision(this.#openTunnel(id));
      else this.#send({ id, to: decision });
    });
  }

  closeTunnels(): void {
    for (const tunnel of this.#tunnels.values()) tunnel.destroy();
  }

  stop(): void {
    this.#child.stdin.end();
  }

  /** Each chunk of the stream is one datagram, if the call has datagrams. To destroy it before its end resets the connection. */
  #openTunnel(id: number): Duplex {
    const tunnel = new Duplex({
      readableObjectMode: true,
      allowHalfOpen: false,
      read: () => undefined,
      write: (data: Buffer, _, done) => done(void this.#send({ id, data: data.toString('base64') })),
    });
    const close = () => this.#tunnels.delete(id) && this.#send({ id, isReset: !tunnel.writableEnded });
    this.#tunnels.set(id, tunnel);
    this.#send({ id, isTunnel: true });
    return tunnel.on('finish', close).on('close', close).on('error', close);
  }

  #send(note: Note): void {
    this.#child.stdin.write(`${JSON.stringify(note)}\n`);
  }

  async #nextNote(signal: AbortSignal): Promise<Note> {
    const next = () => Promise.race([once(this.#lines, 'line'), this.ended]);
    const [line] = await within(ANSWER_MS, "starting the copy's gateway", next, signal);
    return JSON.parse(line);
  }
}
