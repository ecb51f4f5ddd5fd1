/** The parts of a killed run that another orchestrator takes over. */

import type { RunRecord } from '../model/record.ts';
import type { Segment } from '../model/segment.ts';
import type { K6 } from '../programs/k6/k6.ts';
import type { RegisteredProcess } from '../programs/process/registry.ts';
import type { Prometheus } from '../programs/prometheus/server.ts';
import type { ResumeState } from './resume_state.ts';

export interface KilledRun {
  /** The run directory. */
  readonly path: string;
  /** The record as the killed orchestrator left it. */
  readonly record: RunRecord;
  readonly state: ResumeState;
  /** The processes that still run. */
  readonly processes: readonly RegisteredProcess[];
  /** Whether the segment's k6 still runs. */
  isRunning(segment: Segment): boolean;
  /** Returns the time at which Prometheus last scraped the killed orchestrator. */
  lastSeen(): Promise<number>;
  prometheus(): Prometheus;
  /** Returns the segment's k6 process, which may have ended meanwhile. */
  k6(segment: Segment): K6;
  /** Ends the processes that were not taken over, and deletes the run's credentials. */
  cleanUpLeftovers(processes: readonly RegisteredProcess[], graceMs: number): Promise<void>;
}
