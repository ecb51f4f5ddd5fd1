import type { StreamConfig, StreamState } from '@nats-io/jetstream';
import { createInbox, type NatsConnection } from '@nats-io/transport-node';
import { until } from '../../../basics/until.ts';

/** A stream's backup, with the same contents as one from `nats stream backup`. */
export interface Backup {
  readonly config: StreamConfig;
  readonly state: StreamState;
  readonly chunks: readonly Uint8Array[];
}

/** Backs up a stream the way `nats stream backup` does. */
export async function backUp(client: NatsConnection, stream: string): Promise<Backup> {
  const inbox = createInbox();
  const chunks: Uint8Array[] = [];
  let isWhole = false;
  const subscription = client.subscribe(inbox, {
    callback: (_, message) => {
      if (message.data.length === 0) isWhole = true;
      else chunks.push(message.data.slice());
      message.respond();
    },
  });
  const { config, state } = await ask<Backup>(client, `$JS.API.STREAM.SNAPSHOT.${stream}`, { deliver_subject: inbox });
  await until(() => isWhole, { what: `the backup of ${stream}` });
  subscription.unsubscribe();
  return { config, state, chunks };
}

/** As `nats stream restore` does it. */
export async function restore(client: NatsConnection, { config, state, chunks }: Backup): Promise<void> {
  const { deliver_subject: subject } = await ask<{ deliver_subject: string }>(
    client,
    `$JS.API.STREAM.RESTORE.${config.name}`,
    { config, state },
  );
  for (const chunk of chunks) await client.request(subject, chunk, { timeout: 60_000 });
  const { error } = (await client.request(subject, '', { timeout: 60_000 })).json<{ error?: object }>();
  if (error !== undefined) throw new Error(`the restore failed: ${JSON.stringify(error)}`);
}

async function ask<T>(client: NatsConnection, subject: string, request: object): Promise<T> {
  const answer = (await client.request(subject, JSON.stringify(request), { timeout: 60_000 })).json<{
    error?: object;
  }>();
  if (answer.error !== undefined) throw new Error(`${subject}: ${JSON.stringify(answer.error)}`);
  return answer as T;
}
