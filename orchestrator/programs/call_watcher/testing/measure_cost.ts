/** Prints the processor time that the call watcher adds to a watched call and to any other, while it counts and is armed. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { obtainCallWatcher } from '../availability.ts';
import { CallWatcher } from '../watcher.ts';

const CALLS = { fdatasync: 20_000, fstat: 500_000 };

/** Returns the microseconds of the children that have ended: fields 16 and 17 of proc_pid_stat(5). */
function childrenUs(): number {
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return 10_000 * (Number(fields[13]) + Number(fields[14]));
}

const program = await obtainCallWatcher({});
// In memory, the calls themselves take next to no time.
const folder = mkdtempSync('/dev/shm/gameday-');

async function measure(call: string, count: number, isWatched: boolean): Promise<number> {
  const before = childrenUs();
  const watcher = new CallWatcher(program, 'node', folder);
  if (isWatched) await Promise.all([watcher.count(), watcher.arm({ call: 'rename', action: 'before' })]);
  const script = `const file = fs.openSync(process.argv[1], 'w'); for (let n = 0; n < ${count}; n++) fs.${call}Sync(file);`;
  const [command, ...words] = [...(isWatched ? await watcher.prefix() : []), process.execPath, '-e', script];
  await promisify(execFile)(command!, [...words, join(folder, 'log')]);
  await watcher.stop();
  return (childrenUs() - before) / count;
}

try {
  for (const [call, count] of Object.entries(CALLS)) {
    const [plain, watched] = [await measure(call, count, false), await measure(call, count, true)];
    process.stdout.write(`${call}: ${plain.toFixed(1)} µs, and ${watched.toFixed(1)} µs under the watcher\n`);
  }
} finally {
  rmSync(folder, { recursive: true });
}
