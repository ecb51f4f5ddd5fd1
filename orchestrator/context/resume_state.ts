/**
 * `resume.json`: the state that another orchestrator needs, besides `run.json`, to take over a run's processes. The
 * file exists only while they run.
 */
import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterPlan } from '../../api/system.ts';
import { jsonOrUndefined } from '../../basics/or_undefined.ts';
import { tidyAway } from '../files/housekeeping.ts';
import type { RunRecord } from '../model/record.ts';
import type { Scenario } from '../model/scenario.ts';
import type { Segment } from '../model/segment.ts';
import type { K6 } from '../programs/k6/k6.ts';
import { isInNamespaces } from '../programs/namespaces/own.ts';
import type { RegisteredProcess } from '../programs/process/registry.ts';
import type { Prometheus } from '../programs/prometheus/server.ts';

const FILE = 'resume.json';

export interface ResumeState {
  readonly version: 1;
  /** How the nodes were started. It is absent if they are not processes of the run. */
  readonly plan?: ClusterPlan;
  /** The scenario with its secrets, which `run.json` has masked. It is absent before 0.6.0. */
  readonly scenario?: Scenario;
  /** Set if the run has namespaces of its own. Its addresses and mounts then mean nothing to another process. */
  readonly isEnclosed?: true;
  readonly prometheusUrl: string;
  /** Where the nodes push to. Older runs have it only in `plan`. */
  readonly intakeUrl?: string;
  readonly toxiproxyUrl?: string;
  readonly traceShare?: number;
  readonly clockSteps: readonly { readonly ms: number; readonly text: string }[];
  /** The segment that was started last. */
  readonly segment: Segment;
  /** The segments before it whose end is not recorded yet. */
  readonly earlierSegments?: readonly Segment[];
}

/** The parts of a killed run that another orchestrator takes over. */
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

export function writeResumeState(runDirectory: string, state: ResumeState): void {
  const file = join(runDirectory, FILE);
  // The plan has the cluster's secret, and the token of the nodes' fault endpoints.
  writeFileSync(`${file}.new`, JSON.stringify({ ...state, isEnclosed: isInNamespaces() || undefined }), {
    mode: 0o600,
  });
  renameSync(`${file}.new`, file);
}

export function readResumeState(runDirectory: string): ResumeState | undefined {
  const state = jsonOrUndefined<ResumeState>(join(runDirectory, FILE));
  return state?.version === 1 ? state : undefined;
}

export function removeResumeState(runDirectory: string): void {
  tidyAway(join(runDirectory, FILE));
}
