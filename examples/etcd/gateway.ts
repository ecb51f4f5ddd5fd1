/** etcd's JSON gateway as the orchestrator uses it: https://etcd.io/docs/v3.6/dev-guide/api_grpc_gateway/ */
import { once } from 'node:events';
import { Agent, type IncomingMessage, request } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

const UNUSED_MS = 500;

interface Header {
  readonly member_id: string;
  readonly revision: string;
}

/** 64-bit numbers are texts. */
export interface EtcdStatus {
  readonly header: Header;
  /** Absent while it knows none. */
  readonly leader?: string;
  /** The last entry of the log that the member knows to be committed, and the last that it has applied. */
  readonly raftIndex: string;
  readonly raftAppliedIndex: string;
}

export interface EtcdRange {
  readonly header: Header;
  readonly kvs?: readonly EtcdEntry[];
  readonly more?: boolean;
}

/** Key and value are in base64. */
interface EtcdEntry {
  readonly key: string;
  readonly value?: string;
  readonly create_revision: string;
  readonly mod_revision: string;
  readonly version: string;
}

export interface EtcdTxn {
  readonly succeeded?: boolean;
  readonly responses?: readonly { readonly response_range?: EtcdRange }[];
}

export interface EtcdHashKv {
  readonly hash: number;
  /** Since etcd 3.6. */
  readonly hash_revision?: string;
  readonly compact_revision: string;
}

/** A call to one member, such as `kv/range`. */
export type Ask = <Answer>(call: string, body: object) => Promise<Answer>;

/** An answer other than 200, with the member's own words. */
export class Refusal extends Error {
  readonly status: number;

  constructor(url: string, status: number, body: string) {
    super(`POST ${url} was answered with ${status}: ${body.slice(0, 200)}`);
    this.status = status;
  }
}

export const encoded = (bytes: Buffer | string): string => Buffer.from(bytes).toString('base64');
export const decoded = (base64 = ''): string => Buffer.from(base64, 'base64').toString();

/** @throws Refusal */
export async function ask<Answer>(nodeUrl: string, call: string, body: object, signal: AbortSignal): Promise<Answer> {
  const url = `${nodeUrl}/v3/${call}`;
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body), signal });
  if (response.ok) return (await response.json()) as Answer;
  throw new Refusal(url, response.status, await response.text());
}

/**
 * One socket that stays open. It costs much less than `fetch`, and never sends a request again. The member need not answer
 * for it to open, so requests also reach one that is paused.
 */
export async function keptConnection(host: string, port: number): Promise<{ readonly ask: Ask; close(): void }> {
  const socket = connect({ host, port, noDelay: true });
  await once(socket, 'connect');
  // A request reports the errors of its time. Between requests the socket just closes.
  socket.on('error', () => {});
  const agent = Object.assign(new Agent({ keepAlive: true, maxSockets: 1 }), { createConnection: () => socket });
  // On SIGTERM etcd waits for each connection that has sent nothing yet, without a limit.
  const greet = () =>
    request({ host, port, path: '/version', agent }, (answer) => answer.resume())
      .on('error', () => {})
      .end();
  setTimeout(() => socket.bytesWritten === 0 && !socket.destroyed && greet(), UNUSED_MS).unref();
  return {
    async ask<Answer>(call: string, body: object) {
      const path = `/v3/${call}`;
      if (socket.destroyed) throw new Error('the connection is closed');
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        request({ host, port, path, agent, method: 'POST' }, resolve).on('error', reject).end(JSON.stringify(body));
      });
      const answer = await text(response);
      if (response.statusCode === 200) return JSON.parse(answer) as Answer;
      throw new Refusal(path, response.statusCode!, answer);
    },
    close: () => socket.destroy(),
  };
}
