/** The runner's side of the link: answers the command's polls, and joins its connections to the runner's ports. */

import { createServer, type ServerHttp2Stream } from 'node:http2';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { serialize } from 'node:v8';
import { globSync } from 'tinyglobby';
import { messageOf } from '../../../../basics/message_of.ts';
import type { RunEvent } from '../../../context/events.ts';
import type { Journal } from '../../../context/journal.ts';
import { readFrom } from '../../../files/growing_file.ts';
import { replaceFile } from '../../../files/replace_file.ts';
import { RUN_FILES, type RunRecord } from '../../../model/record.ts';
import { relayTo } from '../../../programs/relay.ts';
import { CALL_PATH, NEWS_PATH, type News, type Poll, RECONNECT_MS_MAX, type Return, WORK } from '../order.ts';

/** The files that the live page reads. They only grow while the load runs. */
const MIRRORED = [RUN_FILES.requests, `${RUN_FILES.prometheus}/**`, `!${RUN_FILES.prometheus}/targets`];

export class LinkServer {
  readonly #journal: Pick<Journal, 'record' | 'directory'>;
  /** The events that the command has not confirmed, and the number of those before them. */
  readonly #events: RunEvent[] = [];
  #confirmed = 0;
  /** The revision at which each field of the record changed last. */
  readonly #changedAt = new Map<keyof RunRecord, number>();
  #revision = 0;
  #record: RunRecord;
  #isDone = false;
  #methods: object | undefined;
  #silence: NodeJS.Timeout | undefined;
  readonly #left = Promise.withResolvers<void>();

  constructor(journal: Pick<Journal, 'record' | 'directory'>) {
    this.#journal = journal;
    this.#record = journal.record;
  }

  listen(socket: string, onCutShort: (cutShort: NonNullable<Poll['cutShort']>) => void): { close(): void } {
    const answer = async (stream: ServerHttp2Stream, path: string) => {
      stream.respond();
      if (path !== NEWS_PATH && path !== CALL_PATH) return relayTo(Number(path.slice(1)), stream);
      const request = await json(stream.iterator({ destroyOnReturn: false }));
      if (path === CALL_PATH) return void stream.end(serialize(await this.#call(request as [string])));
      const poll = request as Poll;
      this.#silence?.refresh();
      if (poll.hasLeft) this.#left.resolve();
      if (poll.cutShort !== undefined) onCutShort(poll.cutShort);
      if (poll.containerSeries !== undefined)
        replaceFile(join(socket, '..', WORK.containerSeries), poll.containerSeries);
      stream.end(JSON.stringify(this.#news(poll)));
    };
    // A broken connection must not end the run. The command polls again.
    return createServer()
      .on('stream', (stream: ServerHttp2Stream, headers) => {
        stream.on('error', () => undefined);
        answer(stream, headers[':path']!).catch(() => stream.destroy());
      })
      .listen(socket);
  }

  emit(event: RunEvent): void {
    this.#events.push(event.type === 'fault' ? { ...event, at: event.at ?? Date.now() } : event);
  }

  /** Lets the command call these methods, and resolves when it has left or is gone. */
  serve(methods: object): Promise<void> {
    this.#methods = methods;
    this.#silence = setTimeout(this.#left.resolve, RECONNECT_MS_MAX);
    return this.#left.promise;
  }

  #call([name, ...given]: [string, ...unknown[]]): Promise<Return> {
    return Promise.try(() => Reflect.get(this.#methods!, name)(...given)).then(
      (value) => ({ value }),
      (error) => ({ error: messageOf(error) }),
    );
  }

  /** Says that the run directory is complete. Later changes of the record are not sent. */
  finish(): void {
    this.#noteChanges();
    this.#isDone = true;
  }

  #news({ events, revision, bytes }: Poll): News {
    this.#confirmed += this.#events.splice(0, events - this.#confirmed).length;
    if (!this.#isDone) this.#noteChanges();
    const changed = [...this.#changedAt].filter(([, at]) => at > revision);
    const cwd = this.#journal.directory.path;
    const tail = (file: string) => readFrom(join(cwd, file), bytes[file] ?? 0).toString('base64');
    const appended = globSync(MIRRORED, { cwd }).map((file) => [file, tail(file)]);
    return {
      events: this.#events,
      revision: this.#revision,
      changes: Object.fromEntries(changed.map(([field]) => [field, this.#record[field]])),
      appended: Object.fromEntries(appended.filter(([, text]) => text !== '')),
      isServing: this.#methods !== undefined,
      isDone: this.#isDone,
    };
  }

  #noteChanges(): void {
    const { record } = this.#journal;
    this.#revision += 1;
    for (const field of Object.keys(record) as (keyof RunRecord)[])
      if (record[field] !== this.#record[field]) this.#changedAt.set(field, this.#revision);
    this.#record = record;
  }
}
