import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../../basics/until.ts';
import { obtain } from '../obtain.ts';

/** A real NATS server, on a port that stays the same when it is started again. */
export class NatsServer {
  readonly port: number;
  readonly #directory: string;
  #configuration: object;
  #child: ChildProcess | undefined;

  /** `configuration` is all but the address. By default the server has JetStream with syncs. */
  constructor(port: number, directory: string, configuration: object = {}) {
    this.port = port;
    this.#directory = directory;
    this.#configuration = configuration;
  }

  get address(): string {
    return `127.0.0.1:${this.port}`;
  }

  /** Starts the server. A `configuration` replaces the previous one. */
  async start(configuration = this.#configuration): Promise<this> {
    this.#configuration = configuration;
    const binary = (await obtain(['nats-server'])).get('nats-server')!.path;
    mkdirSync(this.#directory, { recursive: true });
    const file = join(this.#directory, 'nats.conf');
    const jetstream = { store_dir: join(this.#directory, 'jetstream'), sync_interval: 'always' };
    writeFileSync(file, JSON.stringify({ listen: this.address, jetstream, ...this.#configuration }));
    let said = '';
    this.#child = spawn(binary, ['--config', file], { stdio: ['ignore', 'ignore', 'pipe'] });
    this.#child.stderr!.on('data', (piece) => {
      said += piece;
    });
    await until(() => said.includes('Server is ready'), {
      what: () => `the start of NATS (${said})`,
    });
    return this;
  }

  /** Keeps a copy of its streams, while it is down. */
  save(): void {
    cpSync(join(this.#directory, 'jetstream'), join(this.#directory, 'saved'), { recursive: true });
  }

  /** Puts the copy back. */
  restore(): void {
    rmSync(join(this.#directory, 'jetstream'), { recursive: true });
    cpSync(join(this.#directory, 'saved'), join(this.#directory, 'jetstream'), { recursive: true });
  }

  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const child = this.#child;
    this.#child = undefined;
    if (child === undefined || child.exitCode !== null) return;
    const ended = once(child, 'exit');
    child.kill(signal);
    await ended;
  }
}
