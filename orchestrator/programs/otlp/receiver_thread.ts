/** Starts the receiver in a thread of its own, so that no exporter has to wait while the orchestrator is busy. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { MODULE_ENDING } from '../../../basics/installation.ts';
import { messageOf } from '../../../basics/message_of.ts';
import type { Receiver, ReceiverOptions, Report } from './receiver.ts';
import type { Order } from './receiver_worker.ts';

const THREAD = new URL(`./receiver_worker${MODULE_ENDING}`, import.meta.url);

export interface ReceiverThread extends Pick<Receiver, 'forwardTo'> {
  readonly url: string;
  stop(): Promise<void>;
}

export async function startReceiverThread(
  options: ReceiverOptions,
  report: (report: Report) => void,
): Promise<ReceiverThread> {
  const thread = new Worker(THREAD, { workerData: options });
  const [port] = await once(thread, 'message');
  const ended = new Promise((resolve) => thread.once('exit', resolve));
  const send = (order: Order) => thread.postMessage(order);
  thread.on('message', report);
  thread.on('error', (error) => {
    report({ lost: undefined, reason: `the run's receiver has exited: ${messageOf(error)}`, isLasting: true });
  });
  return {
    url: `http://127.0.0.1:${port}`,
    forwardTo: (url) => send({ forwardTo: url }),
    async stop() {
      send('stop');
      await ended;
    },
  };
}
