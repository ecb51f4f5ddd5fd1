/**
 * Follows the speed of the cores that the nodes run on. A shared machine can lose a third of it for some seconds without any sign in its counters,
 * and a rate from before the load says nothing then.
 */
import { join } from 'node:path';
import { programCommand } from '../../../kit/node_command.ts';
import { mean } from '../../model/statistics.ts';
import { Child } from '../../programs/process/child.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';

export class SpeedMeter {
  readonly #child: Child;

  private constructor(child: Child) {
    this.#child = child;
  }

  /** It is a process of the run, so `own_core` moves it with the nodes. */
  static async start(logs: string, registry: ProcessRegistry): Promise<SpeedMeter> {
    const { environment = {}, ...command } = programCommand(join(import.meta.dirname, 'speed_program.ts'), {});
    const place = { workingDirectory: logs, logFile: join(logs, 'speed.log') };
    return new SpeedMeter(await Child.start({ name: 'speed meter', environment, ...command, ...place }, registry));
  }

  /** The mean of the last so many seconds, in pieces of work a second; undefined if nothing was measured. */
  recent(seconds: number): number | undefined {
    if (this.#child.status !== undefined) return undefined;
    const lines = this.#child.logTail(Math.round(seconds)).split('\n');
    const speeds = lines.map(Number).filter((speed) => speed > 0);
    return speeds.length === 0 ? undefined : mean(speeds);
  }

  async stop(): Promise<void> {
    await this.#child.stop(0);
  }
}
