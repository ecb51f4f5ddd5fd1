/** The thread of the receiver. Its first message is the port, and all others are reports. */
import { parentPort, workerData } from 'node:worker_threads';
import { startReceiver } from './receiver.ts';

export type Order = { readonly forwardTo: string | null } | 'stop';

const receiver = await startReceiver(workerData, (report) => parentPort!.postMessage(report));
parentPort!.postMessage(receiver.port);
parentPort!.on('message', (order: Order) => {
  if (order !== 'stop') return receiver.forwardTo(order.forwardTo);
  receiver.close();
  // This ends only the thread.
  process.exit();
});
