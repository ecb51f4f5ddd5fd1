/**
 * Measures the speed of the nodes' cores during a run. A shared machine can lose a third of its speed for seconds with
 * no sign in its counters, and a peak measured earlier is then no longer valid.
 */
import { join } from 'node:path';
import { programCommand } from '../../basics/program_command.ts';
import { mean } from '../model/statistics.ts';
import { Child } from '../programs/process/child.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';

export class SpeedMeter {
  readonly #child: Child;

  private constructor(child: Child) {
    this.#child = child;
  }

  /** Starts the meter as a process of the run, so that `own_core` puts it on the nodes' cores. */
  static async start(logs: string, registry: ProcessRegistry): Promise<SpeedMeter> {
    const { environment = {}, ...command } = programCommand(join(import.meta.dirname, 'speed_program.ts'), {});
    const place = { workingDirectory: logs, logFile: join(logs, 'speed.log') };
    return new SpeedMeter(await Child.start({ name: 'speed meter', environment, ...command, ...place }, registry));
  }

  /** Returns the mean speed over the last `seconds`, in units of work per second, or undefined if nothing was measured. */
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
