/** Sends the runner its files and its order, and fetches the run directory. */

import { rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { create, extract } from 'tar';
import { messageOf } from '../../../basics/message_of.ts';
import { GamedayError } from '../../model/error.ts';
import { RUN_FILES } from '../../model/record.ts';
import { shellWord } from '../../model/shell_word.ts';
import { type CallOptions, type Kubectl, succeeded } from './kubectl.ts';
import { type Order, WORK } from './order.ts';
import type { RunnerInputs } from './runner_inputs.ts';
import { RUNNER } from './types.ts';

const RETRY_MS = 2000;
const ATTEMPTS = 3;
/** The packages of a driver may be large, and the connection slow. */
const SEND_MS = 600_000;
/** Files that describe the processes of this machine. The runner's copies must not replace them. */
const LOCAL_FILES: readonly string[] = [RUN_FILES.record, RUN_FILES.processes, RUN_FILES.lock];

/** Sends Gameday's code and the user's files, which starts the runner. @throws KUBERNETES */
export async function sendFiles(kubectl: Kubectl, { files, links }: RunnerInputs, signal: AbortSignal): Promise<void> {
  const options = { cwd: '/', gzip: { level: 1 }, portable: true, noDirRecurse: true, follow: true, strict: true };
  const paths = [...files].map((file) => `.${file}`);
  const linking = Object.entries(links).map(([path, target]) => {
    const [link, folder] = [path, dirname(path)].map((each) => shellWord(`arriving${each}`));
    return ` && mkdir -p ${folder} && { [ -e ${link} ] || ln -s ${shellWord(relative(dirname(path), target))} ${link}; }`;
  });
  const unpack = `mkdir arriving && tar -xzf - -C arriving${linking.join('')}`;
  await send(kubectl, WORK.files, unpack, () => create(options, paths), signal);
}

/** @throws KUBERNETES */
export async function sendOrder(kubectl: Kubectl, order: Order, signal: AbortSignal): Promise<void> {
  await send(kubectl, WORK.order, 'gzip -d >arriving', () => Readable.from([gzipSync(JSON.stringify(order))]), signal);
}

/** The input of `kubectl exec` may arrive incomplete. The checksum of gzip shows that, and it is then sent again. */
async function send(
  kubectl: Kubectl,
  name: string,
  unpack: string,
  pack: () => CallOptions['input'],
  signal: AbortSignal,
) {
  const script = `[ -e ${name} ] || { rm -rf arriving && ${unpack} && mv arriving ${name}; }`;
  const words = ['exec', '--stdin', RUNNER, '--container=main', '--', 'sh', '-c', `cd /work && { ${script}; }`];
  for (let attempt = 1; ; attempt += 1) {
    try {
      return void (await kubectl.run(words, { input: pack(), signal, timeoutMs: SEND_MS }));
    } catch (error) {
      signal.throwIfAborted();
      if (attempt === ATTEMPTS)
        throw new GamedayError('KUBERNETES', `the runner did not get its files: ${messageOf(error)}`);
    }
  }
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
      if (attempt === ATTEMPTS)
        throw new GamedayError('KUBERNETES', `the results could not be fetched: ${messageOf(error)}`);
      await delay(RETRY_MS, undefined, { signal });
    }
  }
}
