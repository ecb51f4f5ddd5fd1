/** Operations on a whole file system. Each function takes a descriptor from `guard.ts`, and acts only through that descriptor. */
import { constants } from 'node:fs';
import { type FileHandle, open, statfs } from 'node:fs/promises';
import type { OwnDescriptor } from './guard.ts';
import { LOOP_MAJOR } from './loop_device.ts';
import { findProgram, INHERITED, runProgram, type Started, startProgram } from './system_programs.ts';

/** `EXT4_IOC_SHUTDOWN`, `FIFREEZE` and `FITHAW` of Linux. */
const REQUEST = { shutDown: 0x8004587d, freeze: 0xc0045877, thaw: 0xc0045878 };
/** `EXT4_GOING_FLAGS_NOLOGFLUSH`: neither data nor the journal are written. The other requests ignore their argument. */
const NO_LOG_FLUSH = 2;
/** `O_TMPFILE`: a file without a name, which the node cannot see and which vanishes with its descriptor. */
const UNNAMED = 0o20000000 | constants.O_DIRECTORY | constants.O_RDWR;
export const BLOCK_BYTES = 4096;

/**
 * Node has no ioctl. These scripts make their first request on descriptor 3, and a second one when their input ends. They check
 * the device once more, since a mistake would stop the machine.
 */
const IOCTL_SCRIPTS = {
  perl: [
    '-e',
    `$| = 1;
    $SIG{$_} = 'IGNORE' for qw(INT TERM HUP PIPE);
    open(my $disk, '<&=', 3) or die "$!\\n";
    ((stat $disk)[0] >> 8 & 0xfff) == ${LOOP_MAJOR} or die "no loop device\\n";
    sub request { my $flags = pack('L', ${NO_LOG_FLUSH}); ioctl($disk, 0 + shift, $flags) or die "$!\\n" }
    request($ARGV[0]);
    print "done\\n";
    if ($ARGV[1]) { <STDIN>; request($ARGV[1]) }`,
  ],
  python3: [
    '-Ic',
    `import fcntl, os, signal, struct, sys
for name in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP): signal.signal(name, signal.SIG_IGN)
if os.major(os.fstat(3).st_dev) != ${LOOP_MAJOR}: sys.exit('no loop device')
def request(number):
    try: fcntl.ioctl(3, int(number), struct.pack('I', ${NO_LOG_FLUSH}))
    except OSError as error: sys.exit(error.strerror)
request(sys.argv[1])
try: os.write(1, b'done')
except OSError: pass
if len(sys.argv) > 2:
    sys.stdin.read()
    request(sys.argv[2])`,
  ],
};

function ioctl(disk: OwnDescriptor, ...requests: readonly number[]): Started {
  const language = findProgram('perl') === undefined ? 'python3' : 'perl';
  return startProgram(language, [...IOCTL_SCRIPTS[language], ...requests.map(String)], disk);
}

/** Returns the path of the open folder in this process. It leads to the same file system whatever is mounted or renamed meanwhile. */
export function pathOf(disk: OwnDescriptor): string {
  return `/proc/self/fd/${disk}`;
}

/** Stops all writing at once, as a power failure does. The file system answers with EIO until it is mounted again. */
export async function shutDown(disk: OwnDescriptor): Promise<void> {
  await ioctl(disk, REQUEST.shutDown).finish();
}

/**
 * Syncs, and then blocks every write. A separate process holds the freeze, and ends it even if this process is killed. Returns the
 * function that thaws the disk, which rejects if something else has thawed it before.
 */
export async function freeze(disk: OwnDescriptor): Promise<() => Promise<unknown>> {
  const holder = ioctl(disk, REQUEST.freeze, REQUEST.thaw);
  await holder.answered;
  return holder.finish;
}

/** Thaws the disk, and resolves with whether it was frozen. */
export function thaw(disk: OwnDescriptor): Promise<boolean> {
  return ioctl(disk, REQUEST.thaw)
    .finish()
    .then(
      () => true,
      (error: Error) => (/Invalid argument/.test(error.message) ? false : Promise.reject(error)),
    );
}

/** Detaches the mount. The file system closes when its last descriptor does. */
export async function unmount(disk: OwnDescriptor): Promise<void> {
  await runProgram('umount', ['--lazy', '--no-canonicalize', INHERITED], disk);
}

export async function syncAll(disk: OwnDescriptor): Promise<void> {
  await runProgram('sync', ['-f', INHERITED], disk);
}

/** Copies all files with their owners and times. */
export async function copyOut(disk: OwnDescriptor, target: string): Promise<void> {
  await runProgram('cp', ['-a', `${INHERITED}/.`, target], disk);
}

/** An unnamed file that takes all free space. Its blocks are reserved and never written, so the image does not grow. */
export class Filler {
  readonly #file: FileHandle;
  readonly #probe: FileHandle;

  private constructor(file: FileHandle, probe: FileHandle) {
    this.#file = file;
    this.#probe = probe;
  }

  static async open(disk: OwnDescriptor): Promise<Filler> {
    const file = await open(pathOf(disk), UNNAMED, 0o600);
    try {
      return new Filler(file, await open(pathOf(disk), UNNAMED, 0o600));
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** Allocates the space that is free now. ext4 keeps a partial allocation when it runs out of space. */
  async grow(): Promise<void> {
    const { bavail, blocks, bsize } = await statfs(`/proc/self/fd/${this.#file.fd}`);
    if (bavail === 0) return;
    await runProgram('fallocate', ['-l', String(blocks * bsize), INHERITED], this.#file.fd).catch((error: Error) => {
      if (!/No space left/.test(error.message)) throw error;
    });
  }

  /** Whether the disk refuses one more block. This process is root, which may use more of a disk than any other user. */
  async isFull(): Promise<boolean> {
    try {
      await this.#probe.write(Buffer.alloc(BLOCK_BYTES, 1));
      return false;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOSPC') return true;
      throw error;
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.#file.close(), this.#probe.close()]);
  }
}
