/** The thread that `thread.ts` starts, which judges one history. */
import { parentPort, workerData } from 'node:worker_threads';
import { judge } from './judge.ts';
import type { Task } from './thread.ts';

const { bytes, isCutOff, settings, limits } = workerData as Task;
const input = { bytes: Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength), isCutOff };
parentPort!.postMessage(await judge(input, settings, limits));
