/** Replicas that their supervisor replaces by its own rules, as Kubernetes does with the pods of a workload. */

import type { Supervised } from '../model/rollout.ts';

export interface Workloads {
  /**
   * Prepares to replace replicas of one service. A rollout takes all of them, and an eviction those at the positions.
   * @returns why the service cannot be replaced in this way, if it cannot
   */
  replace(way: Supervised['way'], positions: readonly number[]): Replacement | string;
}

/** Until it is disposed of, the replicas may lose their pods. */
export interface Replacement extends Pick<Supervised, 'service' | 'flaws'>, Disposable {
  /** Whether it has one replica, which has to stop before the next can start. */
  readonly isOnlyReplica: boolean;
  /** Takes the next step if one is due, and says how far it has got. Call it often. */
  advance(): Promise<Progress>;
}

export interface Progress {
  /** How many of the old replicas are gone. */
  readonly replaced: number;
  readonly isDone: boolean;
  readonly isAnyStopping: boolean;
  /** Whether a replica is ready, and not stopping. */
  readonly isAnyReady: boolean;
  /** What it waits for, other than a replica that stops. */
  readonly obstacle?: Obstacle | undefined;
}

export interface Obstacle {
  /** A clause, such as `api-7d9 is not ready`. */
  readonly text: string;
  /** Set if waiting cannot help. */
  readonly isFinal?: true;
  /** Set if it says nothing about the system, since the test's cluster lacks room or an image. */
  readonly isOfCluster?: true;
}
