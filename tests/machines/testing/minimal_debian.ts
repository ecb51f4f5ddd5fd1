/** A minimal Debian in a folder, with an ordinary user. It reaches the registries in the way in which this machine does. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { runClient } from '../../../tools/client.ts';

export const DEBOOTSTRAP = '/usr/sbin/debootstrap';
export const HOME = '/home/user';

const UID = 4242;
/** A symbolic link, as on macOS. */
const TMPDIR = '/temporary';
const AUTHORITIES = '/etc/ssl/certs/ca-certificates.crt';
const NETWORK_FILES = ['/etc/hosts', '/etc/resolv.conf', AUTHORITIES];
const NETWORK_VARIABLES =
  /^((https?|no|all)_proxy|GO(PROXY|SUMDB|NOSUMDB)|GAMEDAY_MIRROR|(CONDA|MAMBA)_CHANNEL_ALIAS)$/i;

/** The mounts and all processes end with the namespaces. After `chroot`, unlike `pivot_root`, the user could make no namespaces. */
const ENTER = `
mount --bind "$0" "$0"
cd "$0"
mount -t proc proc proc
mount --rbind /dev dev
mount --rbind /sys sys
pivot_root . mnt
umount --lazy /mnt
cd ${HOME}
setpriv --reuid=${UID} --regid=${UID} --clear-groups env PATH=/usr/local/bin:/usr/bin:/bin sh -ec "$1" 2>&1 || exit`;

export class MinimalDebian {
  readonly #root: string;
  readonly #signal: AbortSignal;

  /** @param root a folder that does not exist yet */
  constructor(root: string, signal: AbortSignal) {
    this.#root = root;
    this.#signal = signal;
  }

  /** Installs the release and uses the mirror that this machine has. On Ubuntu the result is a minimal Ubuntu. */
  async install(): Promise<void> {
    const release = outputOf('sh', '-c', '. /etc/os-release && echo "$VERSION_CODENAME"');
    const sources = ['indextargets', '--format', '$(REPO_URI)', `Release: ${release}`, 'Component: main'];
    // debootstrap has a default for a machine that lists its mirrors in a file.
    const mirror = /^(https?|file):\S+/.exec(outputOf('apt-get', ...sources))?.slice(0, 1) ?? [];
    const isUbuntu = outputOf('sh', '-c', '. /etc/os-release && echo "$ID"') === 'ubuntu';
    const components = `--components=${isUbuntu ? 'main,universe' : 'main'}`;
    // Node needs libatomic.
    const flags = ['--variant=minbase', '--include=libatomic1', components];
    await this.#onHost(DEBOOTSTRAP, ...flags, release, this.#root, ...mirror);
    // Container images have no package lists either.
    await this.#onHost('find', this.#path('/var/lib/apt/lists'), '-type', 'f', '-delete');
    writeFileSync(this.#path('/etc/apt/apt.conf.d/99host'), aptNetworkSettings());
    for (const file of NETWORK_FILES) this.copy(file, file);
    appendFileSync(this.#path('/etc/passwd'), `user:x:${UID}:${UID}::${HOME}:/bin/sh\n`);
    appendFileSync(this.#path('/etc/group'), `user:x:${UID}:\n`);
    mkdirSync(this.#path(HOME));
    symlinkSync('tmp', this.#path(TMPDIR));
    for (const file of ['.condarc', '.mambarc', '.config/go/env'])
      if (existsSync(join(homedir(), file))) this.copy(join(homedir(), file), join(HOME, file));
    writeFileSync(this.#path(`${HOME}/.npmrc`), `registry=${outputOf('npm', 'config', 'get', 'registry')}\n`);
  }

  async installNode(version: string, npmVersion: string): Promise<void> {
    const node = `node-linux-${process.arch}`;
    const packages = [`${node}@${version}.0`, `npm@${npmVersion}`];
    await this.#onHost('npm', 'install', '--ignore-scripts', '--prefix', this.#path('/opt'), ...packages);
    const programs = { node: `${node}/bin/node`, npm: 'npm/bin/npm-cli.js', npx: 'npm/bin/npx-cli.js' };
    for (const [name, file] of Object.entries(programs))
      symlinkSync(`/opt/node_modules/${file}`, this.#path(`/usr/local/bin/${name}`));
  }

  /** Copies a file of this machine. What lands in `HOME` belongs to the user. */
  copy(file: string, target: string): void {
    cpSync(realpathSync(file), this.#path(target));
  }

  /** Runs a shell script as the user, in `HOME`. */
  async run(script: string): Promise<{ code: number | null; output: string }> {
    await this.#onHost('chown', '-R', `${UID}:${UID}`, this.#path(HOME));
    const environment = {
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => NETWORK_VARIABLES.test(name))),
      HOME,
      TMPDIR,
      PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
      NODE_EXTRA_CA_CERTS: AUTHORITIES,
    };
    const words = ['--mount', '--pid', '--kill-child', 'bash', '-ec', ENTER, this.#root, script];
    const { code, output, errors } = await runClient('unshare', words, { environment, signal: this.#signal });
    return { code, output: [...output, ...errors].join('\n') };
  }

  #path(inside: string): string {
    return join(this.#root, inside);
  }

  async #onHost(program: string, ...words: string[]): Promise<void> {
    const { code, output, errors } = await runClient(program, words, {
      environment: process.env,
      signal: this.#signal,
    });
    if (code !== 0) throw new Error(`${program} failed:\n${[...output.slice(-10), ...errors].join('\n')}`);
  }
}

function aptNetworkSettings(): string {
  const lines = outputOf('apt-config', 'dump').split('\n');
  return `${lines.filter((line) => /^Acquire::(https?::|Check-)/.test(line)).join('\n')}\n`;
}

function outputOf(program: string, ...words: string[]): string {
  return execFileSync(program, words, { encoding: 'utf8' }).trim();
}
