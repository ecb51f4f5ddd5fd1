/** The API server, as the runner reaches it with its service account. The runner's images have no kubectl. */

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { PassThrough, type Readable, Writable } from 'node:stream';
import { json, text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { Agent, type Dispatcher, request } from 'undici';
import { WebSocket } from 'ws';
import { orUndefined } from '../../../../basics/or_undefined.ts';
import { GamedayError, hasCode } from '../../../model/error.ts';
import { ACCOUNT_FOLDER } from '../types.ts';

/** The API group of each resource that the runner uses. */
const GROUPS = {
  pods: 'api/v1',
  services: 'api/v1',
  events: 'api/v1',
  configmaps: 'api/v1',
  persistentvolumeclaims: 'api/v1',
  deployments: 'apis/apps/v1',
  statefulsets: 'apis/apps/v1',
  daemonsets: 'apis/apps/v1',
  replicasets: 'apis/apps/v1',
  jobs: 'apis/batch/v1',
  cronjobs: 'apis/batch/v1',
  poddisruptionbudgets: 'apis/policy/v1',
  networkpolicies: 'apis/networking.k8s.io/v1',
} as const;

export type Resource = keyof typeof GROUPS;

/** A resource of the namespace, and optionally a name, a subresource and a query: `pods/api-0/log?follow=true`. */
export type Path = Resource | `${Resource}${'/' | '?'}${string}`;

interface Call {
  readonly method?: Dispatcher.HttpMethod;
  readonly body?: object;
  readonly signal?: AbortSignal;
}

/** A program that runs in a container. Ending `stdin` closes only that stream. */
export interface Execution {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Undefined if the connection was lost, or the program did not start. */
  readonly exitCode: Promise<number | undefined>;
  close(): void;
}

const FINAL = ['NotFound', 'Conflict', 'Invalid', 'Forbidden'];
const RETRY_MS = 1000;

/** The first byte of each message of the protocol `v5.channel.k8s.io`. */
const CHANNEL = { stdin: 0, stdout: 1, stderr: 2, status: 3, close: 255 };

export class Api {
  readonly namespace = readFileSync(`${ACCOUNT_FOLDER}/namespace`, 'utf8');
  readonly #origin: string;
  readonly #ca = readFileSync(`${ACCOUNT_FOLDER}/ca.crt`);
  /** A watch or a log may be silent for hours. */
  readonly #dispatcher = new Agent({ connect: { ca: this.#ca }, bodyTimeout: 0 });

  constructor() {
    const { KUBERNETES_SERVICE_HOST: host = '', KUBERNETES_SERVICE_PORT: port } = process.env;
    this.#origin = `${host.includes(':') ? `[${host}]` : host}:${port}`;
  }

  /** Resolves with the body of the answer. Throws KUBERNETES, with the API's `reason` in the details. */
  async open(path: Path | '', { method = 'GET', body, signal }: Call = {}): Promise<Readable> {
    const type = method === 'PATCH' ? 'application/strategic-merge-patch+json' : 'application/json';
    const answer = await request(`https://${this.#url(path)}`, {
      method,
      signal,
      headers: { ...credentials(), 'content-type': type },
      body: body && JSON.stringify(body),
      dispatcher: this.#dispatcher,
    });
    if (answer.statusCode < 300) return answer.body;
    const said = await text(answer.body);
    const { message = said, reason, details } = orUndefined(() => JSON.parse(said)) ?? {};
    const causes = (details?.causes ?? []).map((cause: { message: string }) => cause.message);
    throw new GamedayError('KUBERNETES', [...new Set([message, ...causes])].join(' '), { reason });
  }

  /** The empty path is the namespace itself. A `PATCH` is a strategic merge patch. */
  async ask<T>(path: Path | '', call?: Call): Promise<T> {
    return (await json(await this.open(path, call))) as T;
  }

  /** Patches an object until that succeeds, or the object has gone. */
  async insist(path: Path, body: object): Promise<void> {
    const isOver = (error: unknown) => hasCode(error, 'KUBERNETES') && FINAL.includes(error.details.reason!);
    while (!(await this.ask(path, { method: 'PATCH', body }).then(() => true, isOver))) await delay(RETRY_MS);
  }

  /** The signal also ends a program's connection after it has begun. */
  async exec(pod: string, container: string, words: readonly string[], signal?: AbortSignal): Promise<Execution> {
    const query = new URLSearchParams({ container, stdin: 'true', stdout: 'true', stderr: 'true' });
    for (const word of words) query.append('command', word);
    const url = `wss://${this.#url(`pods/${pod}/exec?${query}`)}`;
    const socket = new WebSocket(url, 'v5.channel.k8s.io', { ca: this.#ca, headers: credentials(), signal });
    const execution = executionOver(socket);
    await once(socket, 'open');
    signal?.addEventListener('abort', execution.close, { once: true });
    return execution;
  }

  #url(path: Path | ''): string {
    const group = path === '' ? 'api/v1' : GROUPS[path.split(/[/?]/)[0] as Resource];
    return `${this.#origin}/${group}/namespaces/${this.namespace}${path && `/${path}`}`;
  }
}

/** The kubelet replaces the token every hour. */
function credentials() {
  return { authorization: `Bearer ${readFileSync(`${ACCOUNT_FOLDER}/token`, 'utf8')}` };
}

function executionOver(socket: WebSocket): Execution {
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const ended = Promise.withResolvers<number | undefined>();
  let code: number | undefined;
  socket.on('message', (message: Buffer) => {
    const data = message.subarray(1);
    if (message[0] === CHANNEL.stdout) stdout.write(data);
    if (message[0] === CHANNEL.stderr) stderr.write(data);
    if (message[0] !== CHANNEL.status || data.length === 0) return;
    const { status, reason, message: said, details } = JSON.parse(String(data));
    if (status === 'Success') code = 0;
    else if (reason === 'NonZeroExitCode') code = Number(details.causes[0].message);
    else stderr.write(said);
  });
  socket.on('error', (error) => stderr.write(error.message));
  socket.once('close', () => {
    stdout.end();
    stderr.end();
    ended.resolve(code);
  });
  // A write after the program's end is lost, as with a pipe. The exit code tells.
  const stdin = new Writable({
    write: (data: Buffer, _, done) => socket.send(Buffer.concat([Buffer.of(CHANNEL.stdin), data]), () => done()),
    final: (done) => socket.send(Buffer.of(CHANNEL.close, CHANNEL.stdin), () => done()),
  });
  return { stdin, stdout, stderr, exitCode: ended.promise, close: () => socket.terminate() };
}
