/** Follows what Docker says about the containers of a copy. Polling would miss a container that Docker starts again at once. */

import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { ofCopy } from './copy_place.ts';

export interface ContainerEvent {
  /** Such as `start`, `die`, `oom` or `health_status: unhealthy`. */
  readonly action: string;
  /** Only for `die`. */
  readonly exitCode: number;
  /** The time by Docker's clock, as `docker logs --until` takes it. That clock may be the one of a virtual machine. */
  readonly dockerTime?: string | undefined;
}

interface Printed {
  readonly Action: string;
  readonly Actor: { readonly Attributes: Readonly<Record<string, string>> };
  readonly timeNano: number;
}

const ACTIONS = ['start', 'die', 'oom', 'health_status'];
/** Runs a command, and ends its process group when stdin ends. So it does not outlive this process, even after a SIGKILL. */
const UNTIL_STDIN_ENDS = 'exec 3<&0; (read -r line <&3; kill 0) >/dev/null & exec "$@"';

export class ContainerEvents {
  readonly #child: ChildProcess;
  readonly #listeners = new Map<string, (event: ContainerEvent) => void>();
  #isClosed = false;

  /**
   * @param onLost called if Docker stops reporting before `close`
   * @param since Docker's time until which the events belong to earlier runs
   */
  constructor(copy: string, onLost: () => void, since = '1') {
    const filters = ['type=container', ...ACTIONS.map((action) => `event=${action}`)];
    const words = [...ofCopy(copy), ...filters.flatMap((filter) => ['--filter', filter])];
    // With `--since`, Docker also reports what happens while the command starts. The command must not get the terminal's Ctrl-C.
    const command = ['docker', 'events', '--since', since, '--format', '{{json .}}', ...words];
    const child = spawn('/bin/sh', ['-c', UNTIL_STDIN_ENDS, 'sh', ...command], {
      env: process.env,
      detached: true,
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    this.#child = child;
    createInterface(child.stdout).on('line', (line) => this.#read(line));
    child.on('error', () => undefined);
    child.once('close', () => this.#isClosed || onLost());
  }

  /** Calls the listener with each further event of the service's container. */
  listen(service: string, listener: (event: ContainerEvent) => void): void {
    this.#listeners.set(service, listener);
  }

  close(): void {
    this.#isClosed = true;
    this.#listeners.clear();
    this.#child.kill();
  }

  #read(line: string): void {
    const printed = orUndefined(() => JSON.parse(line) as Printed);
    if (printed?.Actor === undefined) return;
    const { Action: action, Actor, timeNano } = printed;
    const exitCode = Number(Actor.Attributes.exitCode);
    this.#listeners.get(Actor.Attributes['com.docker.compose.service']!)?.({
      action,
      exitCode,
      dockerTime: (timeNano / 1e9).toFixed(6),
    });
  }
}
