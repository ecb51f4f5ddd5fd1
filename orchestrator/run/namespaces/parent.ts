/**
 * For each run that needs namespaces, the command starts itself again inside them, with the same arguments and the same
 * terminal. This is the parent, which stays outside. It obtains the tools, forwards signals, lets k6 fetch the modules
 * of a script, and publishes the servers of the run on the machine's loopback.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import type { ParameterValues, SystemManifest } from '../../../api/system.ts';
import type { ToolName } from '../../../tools/catalogue.ts';
import type { ObtainOptions } from '../../../tools/obtain.ts';
import type { RunEvent } from '../../context/events.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode, QuietExit } from '../../model/exit_code.ts';
import { upgradedValues } from '../../model/upgrades.ts';
import { answerReading, type ReadingRequest } from '../../programs/k6/reading.ts';
import { inOwn } from '../../programs/namespaces/own.ts';
import type { Endpoint } from '../../programs/prometheus/endpoint.ts';
import { type Entrance, openEntrance } from '../../programs/relay.ts';
import type { PlannedRun } from '../conductor.ts';
import { scenarioOfChild, sendResult } from './child.ts';
import { createForwarder } from './forwarder.ts';
import { SCENARIO_VARIABLE, type ToChild, type ToParent } from './messages.ts';

/** What the command provides, so that it can be started again. */
export interface Launcher {
  /** The command line that starts it. It is absent if the command has no process of its own. */
  readonly command: readonly string[] | undefined;
  /** Variables that make the child end with this process. */
  readonly environment: Readonly<Record<string, string>>;
  readonly signals: {
    readonly signal: AbortSignal;
    /** Forwards the signals of this process until `ended` settles. */
    passOn<T>(send: (signal: NodeJS.Signals) => void, ended: Promise<T>): Promise<T>;
  };
  obtainTools(names: readonly ToolName[]): Promise<unknown>;
  /** Runs a download or a build, and shows its progress. */
  withProgress(work: (options: ObtainOptions) => Promise<unknown>): Promise<unknown>;
  obtainPrograms(manifest: SystemManifest, parameters: ParameterValues | undefined): Promise<unknown>;
}

export interface ParentOptions {
  /** The tools that the command needs besides those of its runs. */
  readonly tools?: readonly ToolName[];
  readonly remoteWrite?: Endpoint;
  /** Gets the events of the run, and may answer one with a link to Grafana. */
  readonly observer?: { follow(event: RunEvent): string | undefined };
}

/** Obtains the tools and programs of a run in advance, because nothing can be downloaded inside a network namespace. */
export async function obtainForChild(
  launcher: Launcher,
  { loaded, source }: PlannedRun,
  { tools = [] }: ParentOptions = {},
): Promise<void> {
  if (!source.namespaces?.length || scenarioOfChild() !== undefined) return;
  for (const parameters of [loaded.scenario.parameters, ...upgradedValues(loaded.scenario)])
    await launcher.obtainPrograms(loaded.manifest, parameters);
  if (source.obtain) await launcher.withProgress(source.obtain);
  await launcher.obtainTools([...new Set(['prometheus' as const, ...source.tools, ...tools])]);
}

/**
 * Runs `work` in the namespaces that the plan needs. Call `obtainForChild` first. If it needs any, the command starts again in
 * them and comes to this same call, where it does the work and ends.
 * @param work its result may be sent to another process, so it must be plain data with masked secrets
 * @throws QuietExit in the child, and if the child has ended without a result and has printed the reason
 */
export async function runInNamespaces<Result>(
  launcher: Launcher,
  { loaded, source: { namespaces = [] } }: PlannedRun,
  work: () => Promise<Result>,
  options: ParentOptions = {},
): Promise<Result> {
  if (scenarioOfChild() !== undefined) {
    await sendResult(await work());
    throw new QuietExit(EXIT.pass);
  }
  if (namespaces.length === 0) return work();
  const { command, signals } = launcher;
  if (command === undefined) throw new Error('a command that is no process of its own cannot enter namespaces');
  const { words, environment } = inOwn(namespaces, command);
  const child = spawn(words[0]!, words.slice(1), {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    serialization: 'advanced',
    env: { ...environment, ...launcher.environment, [SCENARIO_VARIABLE]: loaded.file },
  });
  using childLink = new ChildLink(child, namespaces.includes('network'), options, signals.signal);
  // The last message may come after the event `exit`, but not after `close`.
  const [code, signal] = await signals.passOn((received) => child.kill(received), once(child, 'close'));
  if (childLink.result !== undefined) return childLink.result as Result;
  if (code !== null) throw new QuietExit(code as ExitCode);
  // A signal that arrives while the process starts ends it at once.
  signals.signal.throwIfAborted();
  throw new GamedayError(
    'ABORTED',
    `the process of the run was ended by ${signal}: stop what is still running with \`gameday down --all\``,
  );
}

/** The parent's end of the channel to the child. */
class ChildLink implements Disposable {
  result: unknown;
  readonly #child: ChildProcess;
  readonly #hasOwnNetwork: boolean;
  readonly #observer: ParentOptions['observer'];
  readonly #forwarder: Server | undefined;
  readonly #entrances: Entrance[] = [];
  readonly #closed = new AbortController();
  /** Events are handled in order. */
  #queue = Promise.resolve();

  constructor(
    child: ChildProcess,
    hasOwnNetwork: boolean,
    { observer, remoteWrite }: ParentOptions,
    signal: AbortSignal,
  ) {
    this.#child = child;
    this.#hasOwnNetwork = hasOwnNetwork;
    this.#observer = observer;
    this.#forwarder = remoteWrite && createForwarder(remoteWrite);
    child.on('message', (message: ToParent, socket) => {
      if (message.type === 'event') this.#queue = this.#queue.then(() => this.#handle(message.event));
      else if (message.type === 'result') this.result = message.result;
      else if (message.type === 'reading') void this.#read(message, signal);
      else if (socket) this.#forwarder?.emit('connection', socket);
    });
  }

  [Symbol.dispose](): void {
    this.#closed.abort();
    for (const entrance of this.#entrances) entrance.close();
  }

  async #read(request: ReadingRequest, interrupted: AbortSignal): Promise<void> {
    this.#send(await answerReading(request, AbortSignal.any([interrupted, this.#closed.signal])));
  }

  async #handle(event: RunEvent): Promise<void> {
    const seen = 'url' in event && this.#hasOwnNetwork ? { ...event, url: await this.#publish(event.url) } : event;
    const link = this.#observer?.follow(seen);
    if (link !== undefined) this.#send({ type: 'event', event: { type: 'backend', label: 'grafana', text: link } });
  }

  /** Publishes a server of the run on the same port outside, or else on a free one. Returns its URL there. */
  async #publish(url: string): Promise<string> {
    const port = Number(new URL(url).port);
    const take = (socket: Socket) => this.#send({ type: 'connection', port }, socket);
    const entrance = await openEntrance('127.0.0.1', port, take).catch(() => openEntrance('127.0.0.1', 0, take));
    this.#entrances.push(entrance);
    if (entrance.port === port) return url;
    const moved = url.replace(`:${port}`, `:${entrance.port}`);
    const message = `port ${port} is taken on this machine: instead of ${url} use ${moved}`;
    this.#send({ type: 'event', event: { type: 'warning', message } });
    return moved;
  }

  /** A message to a child that has ended is dropped. */
  #send(message: ToChild, socket?: Socket): void {
    this.#child.send(message, socket, (error) => error && socket?.destroy());
  }
}
