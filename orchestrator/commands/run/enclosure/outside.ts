/**
 * For each run that needs namespaces, the command starts itself again inside them, with the same words and the same terminal.
 * The first process stays outside. It obtains the tools, passes signals on, lets k6 fetch the modules of a script, and
 * opens the servers of the run on the machine's loopback.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import type { ToolName } from '../../../../tools/catalogue.ts';
import { GamedayError } from '../../../model/error.ts';
import type { ExitCode } from '../../../model/exit_code.ts';
import { answerReading, type ReadingRequest } from '../../../programs/k6/reading.ts';
import { inOwn } from '../../../programs/namespaces/own.ts';
import type { Endpoint } from '../../../programs/prometheus/endpoint.ts';
import { type Entrance, openEntrance } from '../../../programs/relay.ts';
import type { PlannedRun } from '../../../run/conductor.ts';
import type { RunEvent } from '../../../run/events.ts';
import type { Context } from '../../cli/context.ts';
import { obtainProgramFolders, obtainTools } from '../../cli/obtain_tools.ts';
import { LAUNCHER_VARIABLE } from '../../cli/signals.ts';
import type { RunObserver } from '../../observe/run_observer.ts';
import { createForwarder } from './forwarder.ts';
import { SCENARIO_VARIABLE, type ToInside, type ToOutside } from './messages.ts';

export interface EnclosureOptions {
  /** The tools that the command needs besides those of its runs. */
  readonly tools?: readonly ToolName[];
  readonly remoteWrite?: Endpoint;
  readonly observer?: Pick<RunObserver, 'follow'>;
}

export function needsEnclosure({ source }: PlannedRun): boolean {
  return (source.namespaces ?? []).length > 0;
}

/** Nothing can be downloaded inside a network namespace. */
export async function obtainForEnclosure(
  context: Context,
  { loaded, source }: PlannedRun,
  { tools = [] }: EnclosureOptions,
): Promise<void> {
  await obtainProgramFolders(context, loaded.manifest, loaded.scenario.parameters);
  await obtainTools(context, [...new Set(['prometheus' as const, ...source.tools, ...tools])]);
}

/** Runs this command again for one plan, in its namespaces. A process that ends without a result has said why. */
export async function runEnclosed<Result>(
  { ownCommand, signals }: Context,
  { loaded, source: { namespaces = [] } }: PlannedRun,
  options: EnclosureOptions,
): Promise<{ readonly result: Result } | { readonly exitCode: ExitCode }> {
  if (ownCommand === undefined) throw new Error('a command that is no process of its own cannot enter namespaces');
  const { words, environment } = inOwn(namespaces, ownCommand);
  const child = spawn(words[0]!, words.slice(1), {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    serialization: 'advanced',
    env: { ...environment, [LAUNCHER_VARIABLE]: String(process.pid), [SCENARIO_VARIABLE]: loaded.file },
  });
  using wayIn = new WayIn(child, namespaces.includes('network'), options, signals.signal);
  // The last message may come after the event `exit`, but not after `close`.
  const [code, signal] = await signals.passOn((received) => child.kill(received), once(child, 'close'));
  if (wayIn.result !== undefined) return { result: wayIn.result as Result };
  if (code !== null) return { exitCode: code as ExitCode };
  // A signal that arrives while the process starts ends it at once.
  signals.signal.throwIfAborted();
  throw new GamedayError(
    'ABORTED',
    `the process of the run was ended by ${signal}: stop what is still running with \`gameday down --all\``,
  );
}

/** Follows the run of the process inside. */
class WayIn implements Disposable {
  result: unknown;
  readonly #child: ChildProcess;
  readonly #hasOwnNetwork: boolean;
  readonly #observer: EnclosureOptions['observer'];
  readonly #forwarder: Server | undefined;
  readonly #entrances: Entrance[] = [];
  readonly #closed = new AbortController();
  /** Events are taken one after the other. */
  #taken = Promise.resolve();

  constructor(
    child: ChildProcess,
    hasOwnNetwork: boolean,
    { observer, remoteWrite }: EnclosureOptions,
    signal: AbortSignal,
  ) {
    this.#child = child;
    this.#hasOwnNetwork = hasOwnNetwork;
    this.#observer = observer;
    this.#forwarder = remoteWrite && createForwarder(remoteWrite);
    child.on('message', (message: ToOutside, socket) => {
      if (message.type === 'event') this.#taken = this.#taken.then(() => this.#take(message.event));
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

  async #take(event: RunEvent): Promise<void> {
    const seen = 'url' in event && this.#hasOwnNetwork ? { ...event, url: await this.#publish(event.url) } : event;
    const link = this.#observer?.follow(seen);
    if (link !== undefined) this.#send({ type: 'event', event: { type: 'backend', label: 'grafana', text: link } });
  }

  /** Opens a server of the run on the same port outside, or else on a free one. Returns its URL there. */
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

  /** A process that has ended takes no message. */
  #send(message: ToInside, socket?: Socket): void {
    this.#child.send(message, socket, (error) => error && socket?.destroy());
  }
}
