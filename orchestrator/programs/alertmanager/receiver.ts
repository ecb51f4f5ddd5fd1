/** Receives Alertmanager's webhooks on loopback. */
import { randomUUID } from 'node:crypto';
import type { Notification } from '../../model/paging.ts';

/** Version 4 of the webhook's body. */
interface Webhook {
  readonly receiver: string;
  readonly alerts: readonly (Pick<Notification, 'status' | 'labels' | 'annotations'> & {
    readonly fingerprint: string;
    readonly startsAt: string;
  })[];
}

export interface Receiver {
  readonly url: string;
  stop(): Promise<void>;
}

const BODY_BYTES_MAX = 32 * 2 ** 20;

/** Starts the receiver. Each webhook repeats all alerts of its group; `onNotification` is called only for new ones. */
export async function startReceiver(
  onNotification: (notification: Notification, fingerprint: string) => void,
): Promise<Receiver> {
  const { fastify } = await import('fastify');
  const app = fastify({ bodyLimit: BODY_BYTES_MAX, forceCloseConnections: true });
  const path = `/${randomUUID()}`;
  const told = new Set<string>();
  app.post<{ Body: Webhook }>(path, async ({ body }) => {
    // Alertmanager quotes the name as if for a regular expression.
    const receiver = body.receiver.replaceAll(/\\(.)/g, '$1');
    for (const { status, labels, annotations, fingerprint, startsAt } of body.alerts) {
      const key = JSON.stringify([receiver, fingerprint, startsAt, status]);
      if (told.has(key)) continue;
      told.add(key);
      const times = { since: Date.parse(startsAt), receivedAt: Date.now() };
      onNotification({ receiver, alert: labels.alertname ?? '', status, ...times, labels, annotations }, fingerprint);
    }
    return {};
  });
  return { url: (await app.listen({ host: '127.0.0.1', port: 0 })) + path, stop: () => app.close() };
}
