/**
 * Experiments on real disks: `unshare --mount node experiments.ts NAME FOLDER` prints what one has seen, as JSON. They need a
 * process of their own, since a mount namespace that another test makes meanwhile would hold a copy of their mounts.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../../../basics/message_of.ts';
import { until } from '../../../../basics/until.ts';
import { readProcess } from '../../process/process_table.ts';
import { Disk } from '../disk.ts';
import { DiskImage } from '../image.ts';
import { loopDeviceOf } from '../loop_device.ts';
import { removeLeftDisks, thawLeftDisks } from '../node_disks.ts';
import { freeze, shutDown } from '../operations.ts';

const [name, parent] = process.argv.slice(2) as [keyof typeof EXPERIMENTS, string];
const folder = join(parent, 'node_0');
const image = new DiskImage(folder);
const disk = new Disk(folder, 64 * 2 ** 20);
const NOBODY = 65534;

const path = (file: string) => join(folder, file);
const read = (file: string) => (fs.existsSync(path(file)) ? fs.readFileSync(path(file), 'utf8') : null);
const failure = (action: Promise<unknown>) => action.then(() => 'none', messageOf);

/** Starts a process that writes a file, and waits until it is blocked. */
async function blockedWriter(): Promise<ChildProcess> {
  const writer = spawn('sh', ['-c', 'echo late > late'], { cwd: folder, stdio: 'ignore', detached: true });
  await until(() => readProcess(writer.pid!)?.state === 'D');
  return writer;
}

function writeAs(uid: number): string {
  const words = ['if=/dev/zero', `of=of-${uid}`, 'bs=4096', 'count=1', 'status=none'];
  const { status, stderr } = spawnSync('dd', words, { cwd: folder, uid, encoding: 'utf8', env: { LC_ALL: 'C' } });
  return status === 0 ? 'written' : stderr.trim().split(': ').at(-1)!;
}

async function remains() {
  const isMounted = fs.readFileSync('/proc/self/mountinfo', 'utf8').includes(folder);
  return { isMounted, device: (await loopDeviceOf(image.file)) ?? null, files: fs.readdirSync(parent) };
}

/** Prepares a disk with a synced file, does something to it, and ends as a killed orchestrator does. */
async function dieAfter(action: () => Promise<unknown>): Promise<never> {
  await disk.prepare();
  fs.writeFileSync(path('kept'), 'kept');
  await disk.sync();
  fs.writeSync(1, JSON.stringify((await action()) ?? null));
  process.kill(process.pid, 'SIGKILL');
  return new Promise(() => undefined);
}

const EXPERIMENTS = {
  async power() {
    await disk.prepare();
    const atFirst = fs.readdirSync(folder);
    for (const file of ['appended', 'overwritten', 'renamed']) fs.writeFileSync(path(file), 'old');
    await disk.sync();
    const wasWrittenEarly = await disk.wasWritten();
    fs.writeFileSync(path('synced'), 'new', { flush: true });
    fs.appendFileSync(path('appended'), ' and new');
    fs.writeFileSync(path('overwritten'), 'new', { flag: 'r+' });
    fs.writeFileSync(path('created'), 'new');
    const wasWritten = await disk.wasWritten();
    const loss = await (await disk.cutPower())();
    fs.chownSync(path('synced'), NOBODY, NOBODY);
    await disk.remove();
    const texts = ['synced', 'appended', 'overwritten', 'created'].map((file) => read(file) || null);
    const owner = fs.statSync(path('synced')).uid;
    return { atFirst, wasWrittenEarly, wasWritten, loss, texts, owner, remains: await remains() };
  },

  async stall() {
    await disk.prepare();
    const thaw = await disk.stall();
    const writer = await blockedWriter();
    const second = await failure(disk.fill());
    const order: string[] = [];
    const prepared = disk.prepare().then(() => order.push('prepared'));
    await disk.wasWritten();
    order.push('thawing');
    await Promise.all([once(writer, 'exit'), thaw(), prepared]);
    const thawAgain = await disk.stall();
    await image.thaw();
    const endedEarly = await failure(thawAgain());
    await disk.remove();
    return { second, order, late: read('late'), endedEarly, remains: await remains() };
  },

  async killedWhileStalled() {
    await disk.prepare();
    let looks = 0;
    const thaw = await disk.stall(() => void looks++);
    const writer = await blockedWriter();
    writer.kill('SIGKILL');
    await Promise.all([once(writer, 'exit'), disk.endStall()]);
    const late = read('late') || null;
    const thawSecond = await disk.stall();
    await thaw();
    const { fault } = disk;
    await thawSecond();
    await disk.discard();
    return { looks, late, fault, kept: fs.readdirSync(folder), remains: await remains() };
  },

  async full() {
    await disk.prepare();
    fs.chmodSync(folder, 0o777);
    fs.writeFileSync(path('old'), Buffer.alloc(2 ** 20), { flush: true });
    const free = await disk.fill();
    const during = [writeAs(0), writeAs(NOBODY)];
    const visible = fs.readdirSync(folder);
    fs.rmSync(path('old'));
    await disk.sync();
    await until(() => fs.statfsSync(folder).bavail === 0);
    const afterDeletion = writeAs(0);
    await free();
    const after = [writeAs(0), writeAs(NOBODY)];
    await disk.remove();
    return { during, visible, afterDeletion, after, remains: await remains() };
  },

  /** The process that holds the freeze survives. */
  killedInStall: () => dieAfter(() => disk.stall().then(async () => (await blockedWriter()).pid)),

  /** The holder of the freeze was killed too, and a writer keeps the namespace alive. */
  killedWithHolder: () =>
    dieAfter(async () => {
      await image.guarded(freeze);
      const [holder] = fs.readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8').split(' ');
      process.kill(Number(holder), 'SIGKILL');
      return (await blockedWriter()).pid;
    }),

  killedWithoutPower: () => dieAfter(() => image.guarded(shutDown)),

  async cleanUp() {
    await thawLeftDisks(parent);
    const sentence = await removeLeftDisks(parent);
    return { sentence, kept: read('kept'), again: (await removeLeftDisks(parent)) ?? null, remains: await remains() };
  },
};

process.stdout.write(JSON.stringify(await EXPERIMENTS[name]()));
