/** A Docker daemon in namespaces of its own, which a test may restart. Nothing there has a route to another machine. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { orUndefined } from '../../../../basics/or_undefined.ts';
import { describeWith } from '../../../../basics/testing/needs.ts';
import { until } from '../../../../basics/until.ts';
import { works } from './docker.ts';

const PATH = `${process.env.PATH}:/usr/sbin:/sbin`;

/** The address that the namespace has besides those of Docker's bridges. */
export const MACHINE = '10.203.0.1';

export const describeWithOwnDaemon = describeWith(
  'docker',
  process.getuid?.() === 0 &&
    works('compose', 'version') &&
    orUndefined(() => execFileSync('dockerd', ['--version'], { env: { PATH } })) !== undefined,
);

export class OwnDaemon {
  readonly #folder = mkdtempSync(join(tmpdir(), 'gameday-docker-'));
  readonly environment = { DOCKER_HOST: `unix://${this.#folder}/docker.sock`, PATH };
  /** It holds the namespaces until this process ends. */
  readonly #holder = spawn('unshare', ['--net', '--mount', 'cat'], { env: { PATH } });
  /** The words that run a command in the daemon's network. */
  readonly inside = ['nsenter', `--net=/proc/${this.#holder.pid}/ns/net`];
  #daemon: ChildProcess | undefined;

  async start(): Promise<void> {
    await until(() => readlinkSync(`/proc/${this.#holder.pid}/exe`).endsWith('cat'));
    const enter = ['--target', String(this.#holder.pid), '--net', '--mount'];
    const resolver = join(this.#folder, 'resolv.conf');
    // Docker asks a server on loopback from the host's network, as with systemd-resolved.
    writeFileSync(resolver, 'nameserver 127.0.0.1\n');
    const setUp = [
      `mount --bind ${resolver} /etc/resolv.conf`,
      // The daemon would use a containerd that runs already, outside these namespaces.
      'mount -t tmpfs tmpfs /run',
      `ip link set lo up && ip link add lan up type bridge && ip address add ${MACHINE} dev lan`,
    ].join(' && ');
    if (this.#daemon === undefined) execFileSync('nsenter', [...enter, 'sh', '-c', setUp], { env: { PATH } });
    const words = ['--host', this.environment.DOCKER_HOST, '--data-root', join(this.#folder, 'data')];
    this.#daemon = spawn('nsenter', [...enter, 'dockerd', ...words, '--shutdown-timeout', '1'], {
      env: { PATH },
      stdio: 'ignore',
    });
    await until(() => orUndefined(() => this.docker('ps')) !== undefined, { everyMs: 250, withinMs: 120_000 });
  }

  docker(...words: string[]): string {
    const input = words[0] === 'import' ? Buffer.alloc(1024) : undefined;
    const env = { ...process.env, ...this.environment };
    return execFileSync('docker', words, { env, input, encoding: 'utf8', stdio: 'pipe' }).trim();
  }

  async stop(): Promise<void> {
    if (this.#daemon?.kill()) await once(this.#daemon, 'exit');
  }

  async remove(): Promise<void> {
    await this.stop();
    this.#holder.kill();
    await once(this.#holder, 'exit');
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
