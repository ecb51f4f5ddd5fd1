/**
 * For each run that needs namespaces, the command starts itself again inside them, with the same arguments and the same
 * terminal. This is the parent, which stays outside. It obtains the tools, forwards signals, lets k6 fetch the modules
 * of a script, and publishes the servers of the run on the machine's loopback.
 */

import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Server } from 'node:http';
import module from 'node:module';
import type { Socket } from 'node:net';
import type { RunEvent } from '../../context/events.ts';
import { commandEnvironment } from '../../context/retention.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode, QuietExit } from '../../model/exit_code.ts';
import { answerReading, type ReadingRequest } from '../../programs/k6/reading.ts';
import { inOwn, type Namespace } from '../../programs/namespaces/own.ts';
import { type Entrance, openEntrance } from '../../programs/relay.ts';
import { judgingTools, obtainFor, type RunPlan } from '../conductor.ts';
import type { Engine, RunRequest } from '../engine.ts';
import { createForwarder } from '../prometheus/forwarder.ts';
import { scenarioOfChild, sendResult } from './child.ts';
import { SCENARIO_VARIABLE, type ToChild, type ToParent } from './messages.ts';

export type ParentOptions = Pick<RunRequest, 'remoteWrite' | 'routes' | 'observer'>;

/** Obtains the tools and programs of a run in advance, because nothing can be downloaded inside a network namespace. */
export async function obtainForChild(engine: Engine, plan: RunPlan, options: ParentOptions): Promise<void> {
  if (!plan.source.namespaces?.length || scenarioOfChild() !== undefined) return;
  await engine.withProgress((obtaining) => obtainFor(plan, judgingTools(options), obtaining));
  if (plan.source.obtain) await engine.withProgress(plan.source.obtain);
}

/** Starts the command again, in new namespaces of these kinds. The child ends with this process. */
export function startAgain(engine: Engine, namespaces: readonly Namespace[], options: SpawnOptions): ChildProcess {
  const { ownCommand: command, childEnvironment } = engine;
  if (command === undefined) throw new Error('a command that does not run in its own process cannot be restarted');
  const { words, environment } =
    namespaces.length === 0 ? { words: command, environment: process.env } : inOwn(namespaces, command);
  const env = { ...environment, ...childEnvironment, ...commandEnvironment(), ...options.env };
  // Node writes its compile cache at exit, which is too late for the child.
  module.flushCompileCache();
  return spawn(words[0]!, words.slice(1), { ...options, serialization: 'advanced', env });
}

/**
 * Runs `work` in the namespaces that the plan needs. If it needs any, the command starts again in
 * them and comes to this same call, where it does the work and ends.
 * @param work its result may be sent to another process, so it must be plain data with masked secrets
 * @throws QuietExit in the child, and if the child has ended without a result and has printed the reason
 */
export async function runInNamespaces<Result>(
  engine: Engine,
  plan: RunPlan,
  work: () => Promise<Result>,
  options: ParentOptions = {},
): Promise<Result> {
  if (scenarioOfChild() !== undefined) {
    await sendResult(await work());
    throw new QuietExit(EXIT.pass);
  }
  const { namespaces = [] } = plan.source;
  if (namespaces.length === 0) return work();
  await obtainForChild(engine, plan, options);
  engine.signals.signal.throwIfAborted();
  const { signals } = engine;
  const env = { [SCENARIO_VARIABLE]: plan.loaded.file };
  const child = startAgain(engine, namespaces, { stdio: ['inherit', 'inherit', 'inherit', 'ipc'], env });
  using childLink = new ChildLink(child, namespaces.includes('network'), options, signals.signal);
  // The last message may come after the event `exit`, but not after `close`.
  const [code, signal] = await signals.passOn((received) => child.kill(received), once(child, 'close'));
  if (childLink.result !== undefined) return childLink.result as Result;
  if (code !== null) throw new QuietExit(code as ExitCode);
  // A signal that arrives while the process starts ends it at once.
  signals.signal.throwIfAborted();
  throw new GamedayError(
    'ABORTED',
    `the run's process was killed by ${signal}: stop what is still running with \`gameday down --all\``,
  );
}

/** The parent's end of the channel to the child. */
class ChildLink implements Disposable {
  result: unknown;
  readonly #child: ChildProcess;
  readonly #hasOwnNetwork: boolean;
  readonly #observer: ParentOptions['observer'];
  #forwarder: Server | undefined;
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
    child.on('message', (message: ToParent, socket) => {
      if (message.type === 'event') this.#queue = this.#queue.then(() => this.#handle(message.event));
      else if (message.type === 'result') this.result = message.result;
      else if (message.type === 'reading') void this.#read(message, signal);
      else if (socket && remoteWrite) {
        this.#forwarder ??= createForwarder(remoteWrite, message.path);
        this.#forwarder.emit('connection', socket);
      }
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
