/** Sends the runner its files and its order, and fetches the run directory. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { create, extract } from 'tar';
import { messageOf } from '../../../basics/message_of.ts';
import { GamedayError } from '../../model/error.ts';
import { RUN_FILES } from '../../model/record.ts';
import { type Kubectl, succeeded } from './kubectl.ts';
import { type Order, WORK } from './order.ts';
import { RUNNER } from './types.ts';

const RETRY_MS = 2000;
const FETCH_ATTEMPTS = 3;
/** The packages of a driver may be large, and the connection slow. */
const SEND_MS = 600_000;
/** Files that describe the processes of this machine. The runner's copies must not replace them. */
const LOCAL_FILES: readonly string[] = [RUN_FILES.record, RUN_FILES.processes, RUN_FILES.lock];

/** @param files absolute paths @throws KUBERNETES */
export async function sendOrder(
  kubectl: Kubectl,
  files: readonly string[],
  order: Order,
  signal: AbortSignal,
): Promise<void> {
  const shell = (script: string, input?: string | AsyncIterable<Uint8Array>) =>
    kubectl.run(['exec', '--stdin', RUNNER, '--', 'sh', '-c', script], { input, signal, timeoutMs: SEND_MS });
  const { version } = JSON.parse(await shell('cat package.json')) as { readonly version: string };
  const { gamedayVersion } = order.record;
  if (version !== gamedayVersion)
    throw new GamedayError(
      'KUBERNETES',
      `the image has Gameday ${version}, and this is ${gamedayVersion}: rebuild the image`,
    );
  const options = { cwd: '/', gzip: true, portable: true, noDirRecurse: true, follow: true, strict: true };
  const archive = create(
    options,
    files.map((file) => `.${file}`),
  );
  await shell(`cd /work && mkdir ${WORK.files} && tar -xzf - -C ${WORK.files}`, archive);
  await shell(`cd /work && cat >arriving && mv arriving ${WORK.order}`, JSON.stringify(order));
}

/** Copies series, histories and logs into the run directory. @throws KUBERNETES */
export async function fetchResults(kubectl: Kubectl, directory: string, signal: AbortSignal): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    const child = kubectl.spawn(['exec', RUNNER, '--', 'tar', '-czf', '-', '-C', `/work/${WORK.run}`, '.'], signal);
    const unpacked = extract({
      input: child.stdout,
      cwd: directory,
      strict: true,
      preserveOwner: false,
      filter: (path, entry) =>
        /^(File|Directory)$/.test(entry.type) && !LOCAL_FILES.includes(path.replace(/^\.\//, '')),
    });
    try {
      await Promise.all([unpacked, succeeded(child)]);
      return;
    } catch (error) {
      child.kill('SIGKILL');
      rmSync(join(directory, RUN_FILES.tsdb), { recursive: true, force: true });
      signal.throwIfAborted();
      if (attempt === FETCH_ATTEMPTS)
        throw new GamedayError('KUBERNETES', `the results could not be fetched: ${messageOf(error)}`);
      await delay(RETRY_MS, undefined, { signal });
    }
  }
}
