/** The command's side of the runner: sends it the files and the order, follows its log, and fetches the run directory. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pipeline } from 'node:stream/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { create, extract } from 'tar';
import { globSync } from 'tinyglobby';
import { messageOf } from '../../../basics/message_of.ts';
import type { RunEvent } from '../../context/events.ts';
import { K6_LIBRARY } from '../../files/home_library.ts';
import { orUndefined } from '../../files/or_undefined.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { GamedayError } from '../../model/error.ts';
import { RUN_FILES, type RunRecord } from '../../model/record.ts';
import { type Kubectl, succeeded } from './kubectl.ts';
import { endingText } from './obstacles.ts';
import { HEARTBEAT_MS, type Message, type Order, WORK } from './order.ts';
import { type Pod, RUNNER } from './types.ts';

/** How long to retry a broken connection. The run continues in the cluster meanwhile. */
const RECONNECT_MS_MAX = 600_000;
const RETRY_MS = 2000;
const FETCH_ATTEMPTS = 3;
/** Files that describe the processes of this machine. The runner's copies must not replace them. */
const LOCAL_FILES: readonly string[] = [RUN_FILES.record, RUN_FILES.processes, RUN_FILES.lock];

export async function sendOrder(
  kubectl: Kubectl,
  root: string,
  { home, manifest }: LoadedScenario,
  order: Order,
  signal: AbortSignal,
): Promise<void> {
  const shell = (script: string, input: string | AsyncIterable<Buffer>) =>
    kubectl.run(['exec', '--stdin', RUNNER, '--', 'sh', '-c', `cd /work && ${script}`], { input, signal });
  const send = (folder: string, cwd: string, patterns: readonly string[]) => {
    const files = globSync(patterns, { cwd, ignore: ['**/node_modules', '**/*.test.*'] });
    return shell(
      `mkdir ${folder} && tar -xzf - -C ${folder}`,
      create({ cwd, gzip: true, portable: true, follow: true }, files),
    );
  };
  await send(WORK.root, root, ['alerts/*.yml', 'prometheus/**/*.yml', 'loadtests/**']);
  // Send only code and the files that the manifest names: a project may also hold hidden or unrelated files.
  if (order.record.manifestFile !== undefined)
    await send(WORK.home, home, [
      '**/*.{ts,mts,cts,js,mjs,cjs}',
      'package.json',
      'loadtests/**',
      `${K6_LIBRARY}/*`,
      ...manifest.files.rules,
    ]);
  await shell(`cat >arriving && mv arriving ${WORK.order}`, JSON.stringify(order));
}

/**
 * Forwards the runner's events. Resolves with undefined when the runner is done, or with how its pod ended early.
 * @throws KUBERNETES if the runner can no longer be reached
 */
export async function followRunner(
  kubectl: Kubectl,
  emit: (event: RunEvent) => void,
  signal: AbortSignal,
): Promise<string | undefined> {
  let seen = 0;
  let disconnectedAt: number | undefined;
  for (; ; await delay(RETRY_MS, undefined, { signal })) {
    for await (const { number, event, isDone } of messagesOf(kubectl, signal)) {
      if (number <= seen) continue;
      seen = number;
      disconnectedAt = undefined;
      if (event !== undefined) emit(event);
      if (isDone) return undefined;
    }
    signal.throwIfAborted();
    const ending = await kubectl.get<Pod>('pod', RUNNER, { signal }).then(endingOf, () => undefined);
    if (ending !== undefined) return ending;
    if (disconnectedAt === undefined)
      emit({ type: 'warning', message: 'lost the connection to the cluster; the run goes on there. Connecting again' });
    disconnectedAt ??= performance.now();
    if (performance.now() - disconnectedAt > RECONNECT_MS_MAX)
      throw new GamedayError('KUBERNETES', `the runner could not be reached for ${RECONNECT_MS_MAX / 60_000} minutes`);
  }
}

/** Yields the runner's messages until the connection ends or falls silent. */
async function* messagesOf(kubectl: Kubectl, signal: AbortSignal): AsyncIterable<Message> {
  const child = kubectl.spawn(['logs', '--follow', RUNNER], signal);
  child.stderr.resume();
  const silence = setTimeout(() => child.kill('SIGKILL'), 6 * HEARTBEAT_MS);
  try {
    for await (const line of createInterface({ input: child.stdout })) {
      silence.refresh();
      const message = messageIn(line);
      if (message !== undefined) yield message;
    }
  } finally {
    clearTimeout(silence);
    child.kill('SIGKILL');
  }
}

/** Parses a log line. Undefined for other output, such as a manifest's, and for a line that a broken connection cut off. */
function messageIn(line: string): Message | undefined {
  return line.startsWith('{"number":') ? orUndefined(() => JSON.parse(line) as Message) : undefined;
}

function endingOf(pod: Pod | undefined): string | undefined {
  if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) return 'was deleted during the run';
  if (pod.status.reason !== undefined && pod.status.phase === 'Failed')
    return `was ended by the cluster: ${pod.status.message}`;
  const ending = pod.status.containerStatuses?.[0]?.state.terminated;
  return ending && endingText(ending);
}

/** Copies series, histories and logs into the run directory. @returns the runner's record @throws KUBERNETES */
export async function fetchResults(kubectl: Kubectl, directory: string, signal: AbortSignal): Promise<RunRecord> {
  for (let attempt = 1; ; attempt += 1) {
    const child = kubectl.spawn(['exec', RUNNER, '--', 'tar', '-czf', '-', '-C', `/work/${WORK.run}`, '.'], signal);
    const unpack = extract({
      cwd: directory,
      strict: true,
      preserveOwner: false,
      filter: (path, entry) =>
        'type' in entry && /^(File|Directory)$/.test(entry.type) && !LOCAL_FILES.includes(path.replace(/^\.\//, '')),
    });
    try {
      await Promise.all([pipeline(child.stdout, unpack), succeeded(child)]);
      return JSON.parse(
        await kubectl.run(['exec', RUNNER, '--', 'cat', `/work/${WORK.run}/${RUN_FILES.record}`], { signal }),
      ) as RunRecord;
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
