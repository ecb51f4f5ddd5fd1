/**
 * The command's side of the link to the runner, which is HTTP/2 through one `kubectl exec`. It makes the run look local: the
 * record and the events arrive here, and the runner's servers get ports on this machine.
 */

import { appendFileSync, mkdirSync, rmSync } from 'node:fs';
import { type ClientHttp2Session, type ClientHttp2Stream, connect } from 'node:http2';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream';
import { buffer, json } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { deserialize } from 'node:v8';
import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import type { Journal } from '../../context/journal.ts';
import type { RunOptions } from '../../context/options.ts';
import { isBelow } from '../../inputs/system_files.ts';
import { GamedayError } from '../../model/error.ts';
import { RUN_FILES } from '../../model/record.ts';
import { type Entrance, openEntrance } from '../../programs/relay.ts';
import type { Visit } from '../../run/index.ts';
import type { Kubectl } from './kubectl.ts';
import { followKubelets } from './kubelets.ts';
import { endingText } from './obstacles.ts';
import { CALL_PATH, NEWS_PATH, type News, type Poll, RECONNECT_MS_MAX, type Return, WORK } from './order.ts';
import { programInRunner } from './runner_objects.ts';
import { RUNNER } from './types.ts';

const LINK_COMMAND = ['node', programInRunner('link_main'), `/work/${WORK.socket}`];
const POLL_MS = 250;
const ANSWER_MS = 60_000;
const RETRY_MS = 2000;

export class RunnerLink {
  readonly #kubectl: Kubectl;
  readonly #journal: Pick<Journal, 'record' | 'directory' | 'update'>;
  readonly #options: Pick<RunOptions, 'signal' | 'emit'>;
  readonly #seen = { events: 0, revision: 0, bytes: {} as Record<string, number> };
  /** The ports on this machine, by the runner's. */
  readonly #entrances = new Map<string, Entrance>();
  readonly #closed = new AbortController();
  #session: ClientHttp2Session | undefined;
  #visiting: Promise<void> | undefined;
  #hasLeft = false;
  /** The page that the runner does not have yet. */
  #containerSeries: string | undefined;

  constructor(
    kubectl: Kubectl,
    journal: Pick<Journal, 'record' | 'directory' | 'update'>,
    options: Pick<RunOptions, 'signal' | 'emit'>,
  ) {
    this.#kubectl = kubectl;
    this.#journal = journal;
    this.#options = options;
  }

  /**
   * Resolves with undefined when the runner is done, or with how its pod ended early.
   * @throws KUBERNETES if the runner can no longer be reached
   */
  async follow(visit?: Visit): Promise<string | undefined> {
    const { signal, emit } = this.#options;
    let lostAt: number | undefined;
    const warn = (message: string) => emit({ type: 'warning', message });
    const take = (page: string) => {
      this.#containerSeries = page;
    };
    const isOfChart = this.#journal.record.deadMonitors !== undefined;
    if (isOfChart && visit === undefined) void followKubelets(this.#kubectl, take, warn, this.#closed.signal);
    for (; ; await delay(lostAt === undefined ? POLL_MS : RETRY_MS, undefined, { signal })) {
      const news = await this.#poll().catch(() => void this.#disconnect());
      signal.throwIfAborted();
      if (news !== undefined) {
        lostAt = undefined;
        await this.#apply(news);
        if (news.isDone) return undefined;
        if (news.isServing) this.#visiting ??= this.#visit(visit!);
        continue;
      }
      const ending = await this.#kubectl.get<Pod>('pod', RUNNER, { signal }).then(endingOf, () => undefined);
      if (ending !== undefined) return ending;
      if (lostAt === undefined)
        emit({
          type: 'warning',
          message: 'lost the connection to the cluster; the run continues there. Reconnecting',
        });
      lostAt ??= performance.now();
      if (performance.now() - lostAt > RECONNECT_MS_MAX)
        throw new GamedayError(
          'KUBERNETES',
          `the runner could not be reached for ${RECONNECT_MS_MAX / 60_000} minutes`,
        );
    }
  }

  close(): void {
    this.#closed.abort();
    for (const entrance of this.#entrances.values()) entrance.close();
    // This is only a mirror of the configuration. The results have the final one.
    rmSync(join(this.#journal.directory.path, RUN_FILES.prometheus), { recursive: true, force: true });
    this.#disconnect();
  }

  async #visit({ use }: Visit): Promise<void> {
    const call = async (...request: unknown[]) => {
      const answer = await Promise.try(() => buffer(this.#open(CALL_PATH)!.end(JSON.stringify(request))))
        .then((bytes) => deserialize(bytes) as Return)
        .catch(() => ({ error: 'the connection to the runner was lost' }));
      if ('error' in answer) throw new GamedayError('KUBERNETES', answer.error);
      return answer.value;
    };
    await use(<Method>(name: string) => call.bind(undefined, name) as Method);
    this.#hasLeft = true;
  }

  async #poll(): Promise<News> {
    this.#session ??= this.#connect();
    const poll: Poll = {
      ...this.#seen,
      cutShort: this.#journal.record.cutShort,
      hasLeft: this.#hasLeft,
      containerSeries: this.#containerSeries,
    };
    this.#containerSeries = undefined;
    const stream = this.#open(NEWS_PATH)!.setEncoding('utf8');
    stream.setTimeout(ANSWER_MS, () => stream.destroy());
    return (await json(stream.end(JSON.stringify(poll)))) as News;
  }

  /** The events come last, because those who get them read the record and the files. */
  async #apply({ events, revision, changes, appended }: News): Promise<void> {
    const { path } = this.#journal.directory;
    const seen = this.#seen;
    for (const [name, text] of Object.entries(appended).filter(([name]) => isBelow(path, join(path, name)))) {
      mkdirSync(dirname(join(path, name)), { recursive: true });
      appendFileSync(join(path, name), text, 'base64');
      seen.bytes[name] = (seen.bytes[name] ?? 0) + Buffer.byteLength(text, 'base64');
    }
    const local = { ...changes };
    for (const field of ['prometheusUrl', 'nodeStatusUrl'] as const)
      if (changes[field] !== undefined) local[field] = await this.#forward(changes[field]);
    if (Object.keys(local).length > 0) this.#journal.update(local);
    for (const event of events)
      this.#options.emit('url' in event ? { ...event, url: await this.#forward(event.url) } : event);
    seen.events += events.length;
    seen.revision = revision;
  }

  /** Returns the URL on this machine for one on the runner's loopback. It outlasts a broken connection. */
  async #forward(url: string): Promise<string> {
    const { port } = new URL(url);
    const entrance =
      this.#entrances.get(port) ??
      (await openEntrance('127.0.0.1', 0, (socket) => {
        const stream = this.#open(`/${port}`);
        if (stream === undefined) socket.destroy();
        else pipeline(socket, stream, socket, () => undefined);
      }));
    this.#entrances.set(port, entrance);
    return `http://127.0.0.1:${entrance.port}`;
  }

  /** Returns undefined while the connection is broken. */
  #open(path: string): ClientHttp2Stream | undefined {
    const session = this.#session;
    return session?.closed || session?.destroyed ? undefined : session?.request({ ':method': 'POST', ':path': path });
  }

  #connect(): ClientHttp2Session {
    const socket = this.#kubectl.socket(['exec', '--stdin', RUNNER, '--', ...LINK_COMMAND], this.#options.signal);
    // The streams of a session get its errors, too.
    return connect('http://runner', { createConnection: () => socket }).on('error', () => undefined);
  }

  #disconnect(): void {
    this.#session?.destroy();
    this.#session = undefined;
  }
}

function endingOf(pod: Pod | undefined): string | undefined {
  if (pod === undefined || pod.metadata?.deletionTimestamp !== undefined) return 'was deleted during the run';
  if (pod.status?.reason !== undefined && pod.status.phase === 'Failed')
    return `was terminated by the cluster: ${pod.status.message}`;
  const ending = pod.status?.containerStatuses?.[0]?.state?.terminated;
  return ending && endingText(ending);
}
