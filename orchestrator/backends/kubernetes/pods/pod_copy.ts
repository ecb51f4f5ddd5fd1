import type { Event, Pod } from 'kubernetes-types/core/v1.d.ts';
import type { RunContext } from '../../../context/run_context.ts';
import type { Order } from '../order.ts';
import type { Api } from './api.ts';
import type { PodMember } from './pod_member.ts';
import type { Watched } from './watched.ts';

/** The running copy, as the parts of the runner share it. */
export interface PodCopy {
  readonly api: Api;
  /** All pods of the namespace, also those of Jobs and the runner. */
  readonly pods: Watched<Pod>;
  readonly events: Watched<Event>;
  /** By position. */
  readonly members: readonly PodMember[];
  readonly order: Order;
  readonly run: RunContext;
  /** Aborts when the cluster stops. */
  readonly signal: AbortSignal;
}
