import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { Prng } from '../../../../basics/prng.ts';
import { until } from '../../../../basics/until.ts';
import type { Height, Id } from '../../core/types.ts';
import { Archive } from '../archive.ts';
import { checkArchive } from '../check.ts';
import { historySignatures, STAKES } from './history.ts';

const LIFE_MS_MAX = 150;

export interface Crashes {
  /** Vertices and reports that were promised to be durable. */
  readonly promised: number;
  /** Ids that were promised to be durable and are missing, although they are not old enough to be deleted. */
  readonly lost: readonly Id[];
  readonly problems: readonly string[];
  /** Height of the last certificate that was promised to be durable. */
  readonly height: Height;
}

/** Starts a process that writes, and kills it at a random moment; again and again with the same archive, until something is wrong. */
export async function crash(times: number, seed = Date.now()): Promise<Crashes> {
  const directory = await mkdtemp(join(tmpdir(), 'avalanche-crash-'));
  const random = new Prng(seed);
  const promised = new Map<Id, Height>();
  let crashes: Crashes = { promised: 0, height: 0, lost: [], problems: [] };
  try {
    for (let round = 1; round <= times && crashes.lost.length + crashes.problems.length === 0; round++) {
      let { height } = crashes;
      let count = crashes.promised;
      for (const line of await killed(directory, `${seed} ${round}`, random.integer(0, LIFE_MS_MAX))) {
        const [at, ...ids] = line.split(' ');
        // A line without ids is about the certificate.
        if (ids.length === 0) height = Number(at);
        for (const id of ids) promised.set(id, Number(at));
        count += ids.length;
      }
      crashes = { promised: count, height, ...(await examine(directory, promised, height)) };
    }
    return crashes;
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

async function killed(directory: string, name: string, afterMs: number): Promise<string[]> {
  const child = spawn(process.execPath, ['--no-warnings', join(import.meta.dirname, 'writer.ts'), directory, name], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(child, 'close');
  let text = '';
  child.stdout.setEncoding('utf8').on('data', (more: string) => {
    text += more;
  });
  // Some are killed while they open the archive.
  await until(() => text.split('\n').length > (afterMs % 4 === 0 ? 1 : 2), { everyMs: 1 });
  await delay(afterMs);
  if (child.exitCode !== null) throw new Error(`the writer has ended by itself with ${child.exitCode}`);
  child.kill('SIGKILL');
  await ended;
  return text.split('\n').slice(1, -1);
}

async function examine(
  directory: string,
  promised: Map<Id, Height>,
  height: Height,
): Promise<Pick<Crashes, 'lost' | 'problems'>> {
  const archive = await Archive.open(directory);
  try {
    // A vertex is one height lower than the checkpoint after it.
    for (const [id, at] of promised) if (at <= archive.kept) promised.delete(id);
    const { vertices, reports } = await archive.find([...promised.keys()]);
    const found = new Set([...vertices, ...reports].map(({ id }) => id));
    const { problems } = await checkArchive(archive, historySignatures, STAKES);
    const isThere = height === 0 || (await archive.certificates(height, 1)).length === 1;
    return {
      lost: [...promised.keys()].filter((id) => !found.has(id)),
      problems: isThere ? problems : [...problems, `certificate ${height} is lost`],
    };
  } finally {
    await archive.close();
  }
}
