/** kubectl, bound to one context and one namespace. Every request to a cluster goes through here. */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { withTimeLimit } from '../../../basics/time_limit.ts';
import { GamedayError } from '../../model/error.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';

export interface CallOptions {
  /** Written to kubectl's stdin. */
  readonly input?: string | AsyncIterable<Uint8Array>;
  readonly signal?: AbortSignal;
  readonly timeoutMs?: number;
}

const TIMEOUT_MS = 120_000;

export class Kubectl {
  readonly binary: string;
  /** Undefined until the user has named one. */
  readonly context: string | undefined;
  readonly namespace: string;

  constructor(binary: string, context: string | undefined, namespace: string) {
    this.binary = binary;
    this.context = context;
    this.namespace = namespace;
  }

  /** Starts kubectl in its own process group, so that Ctrl-C does not end a call that cleans up. */
  spawn(words: readonly string[], signal?: AbortSignal): ChildProcessWithoutNullStreams {
    const child = spawn(this.binary, this.#arguments(words), { signal, detached: true, killSignal: 'SIGKILL' });
    // `succeeded` reports both failures when kubectl ends.
    child.on('error', () => undefined);
    child.stdin.on('error', () => undefined);
    return child;
  }

  /** Starts kubectl with one socket as its stdin and stdout. Each ends with the other. */
  socket(words: readonly string[], signal: AbortSignal): Socket {
    const child = spawn('/bin/sh', ['-c', 'exec "$@" <&3 >&3', 'sh', this.binary, ...this.#arguments(words)], {
      signal,
      detached: true,
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    });
    child.on('error', () => undefined);
    return (child.stdio[3] as Socket).once('close', () => child.kill('SIGKILL'));
  }

  /** The program and its arguments, for another process to run. */
  commandLine(words: readonly string[]): string[] {
    return [this.binary, ...this.#arguments(words)];
  }

  #arguments(words: readonly string[]): string[] {
    // Without this flag, kubectl would use the current context.
    return [`--context=${this.context ?? 'no context'}`, `--namespace=${this.namespace}`, ...words];
  }

  /** Resolves with kubectl's stdout. Throws KUBERNETES, or the reason of the signal. */
  async run(
    words: readonly string[],
    { input = '', signal, timeoutMs = TIMEOUT_MS }: CallOptions = {},
  ): Promise<string> {
    signal?.throwIfAborted();
    const limited = withTimeLimit(signal, timeoutMs);
    const child = this.spawn(words, limited);
    Readable.from(input)
      .on('error', () => child.kill('SIGKILL'))
      .pipe(child.stdin);
    const stdout = text(child.stdout);
    try {
      await succeeded(child);
    } catch (error) {
      signal?.throwIfAborted();
      throw limited.aborted
        ? new GamedayError('KUBERNETES', `\`kubectl ${words[0]}\` did not answer within ${timeoutMs / 1000} s`)
        : error;
    }
    return stdout;
  }

  /** Lists objects. `words` are the arguments of `kubectl get`. */
  async list<T = KubernetesObject>(words: readonly string[], options?: CallOptions): Promise<T[]> {
    return (JSON.parse(await this.run(['get', ...words, '--output=json'], options)) as { items: T[] }).items;
  }

  /** Undefined if the object does not exist. */
  async get<T = KubernetesObject>(kind: string, name: string, options?: CallOptions): Promise<T | undefined> {
    const answer = await this.run(['get', kind, name, '--ignore-not-found', '--output=json'], options);
    return answer.trim() === '' ? undefined : (JSON.parse(answer) as T);
  }

  /** Creates the objects in the given order. Never changes an object that exists. */
  async create(items: readonly object[], options?: CallOptions): Promise<void> {
    await this.run(['create', '--filename=-'], { ...options, input: listOf(items) });
  }
}

export function listOf(items: readonly object[]): string {
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
}

/** Resolves when kubectl exits with 0. Otherwise throws KUBERNETES with its error message. */
export async function succeeded(child: ChildProcessWithoutNullStreams): Promise<void> {
  const [stderr, code] = await Promise.all([
    text(child.stderr).catch(String),
    new Promise<number | null | Error>((resolve) => {
      child.once('error', resolve).once('close', resolve);
    }),
  ]);
  if (code === 0) return;
  // kubectl's log lines only repeat the error.
  const lines = stderr.split('\n').filter((line) => line.trim() !== '' && !/^([EWI]\d{4} |Warning: )/.test(line));
  const message = [...new Set(lines.slice(0, 5))].map((line) =>
    line.replace(/^(error|Error from server( \(\w+\))?): (error when creating "STDIN": )?/, ''),
  );
  throw new GamedayError('KUBERNETES', message.join('\n') || `kubectl failed: ${code}`, {
    reason: /Error from server \((\w+)\)/.exec(stderr)?.[1],
  });
}
