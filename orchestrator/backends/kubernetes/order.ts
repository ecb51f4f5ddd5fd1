/** What the command and the runner's pod tell each other. */

import type { KubernetesChart } from '../../../api/system.ts';
import type { RunEvent } from '../../context/events.ts';
import type { Rendered } from '../../inputs/kubernetes/render.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Endpoint } from '../../programs/prometheus/endpoint.ts';
import type { Visit } from '../../run/index.ts';

/** Paths below the runner's `/work`. */
export const WORK = {
  /** Has the files of the command's machine under their absolute paths there. The runner starts when it exists. */
  files: 'files',
  /** Has k6 and Prometheus, if they come from their stock images. */
  programs: 'bin',
  /** The order. It is sent when the copy's pods are ready. */
  order: 'order.json',
  /** What the seal has blocked before the order. */
  blocked: 'blocked.json',
  /** The latest `Poll.containerSeries`. */
  containerSeries: 'containers.txt',
  /** The run directory. */
  run: 'run',
  /** The socket on which the runner speaks HTTP/2. Only `kubectl exec` reaches it. */
  socket: 'link.sock',
} as const;

/** A request to this path has a `Poll` and gets `News`. Any other path is a port of the runner, and the stream is a connection to it. */
export const NEWS_PATH = '/news';
/** A request to this path has the name of a visitor's method and its arguments. It gets a serialised `Return`. */
export const CALL_PATH = '/call';

/** How long to retry a broken connection. The run continues in the cluster meanwhile. */
export const RECONNECT_MS_MAX = 600_000;

export type Return = { readonly value: unknown } | { readonly error: string };

export interface Order {
  /** The run's record up to the deployment. */
  readonly record: RunRecord;
  /** The root of Gameday's own files on the command's machine. */
  readonly root: string;
  /** See `RunnerInputs`. */
  readonly variables: Readonly<Record<string, string>>;
  /** Present for a team's chart: its objects at home, without the data of Secrets, and the manifest's settings. */
  readonly chart?: Rendered | undefined;
  readonly kubernetes?: KubernetesChart | undefined;
  /** The objects of the copy. The runner masks their secrets in the logs. */
  readonly deployed: readonly KubernetesObject[];
  /** The value of `RUN_LABEL`. */
  readonly mark: string;
  /** See `ClusterPlan`. */
  readonly secret: string;
  readonly faultToken?: string;
  readonly remoteWrite?: Endpoint;
  /** See `RedirectedPods`. */
  readonly intervalsMs?: readonly number[] | undefined;
  /** The link filter by architecture, compressed and in Base64. Present if the scenario has a network fault. */
  readonly filters?: Readonly<Record<string, string>> | undefined;
  /** Takes the place of the run. */
  readonly visit?: Omit<Visit, 'use'> | undefined;
  /** Whether a poll may have `cutShort`. */
  readonly mayEndEarly: boolean;
}

/** Says what the command has already, so an answer that gets lost does no harm. */
export interface Poll {
  readonly events: number;
  readonly revision: number;
  /** The lengths of the mirrored files. */
  readonly bytes: Readonly<Record<string, number>>;
  /** Asks the runner to end the load early. */
  readonly cutShort?: RunRecord['cutShort'];
  /** Ends a visit. */
  readonly hasLeft?: boolean;
  /** The kubelets' page of metrics on the copy's containers, if there is a new one. */
  readonly containerSeries?: string | undefined;
}

export interface News {
  readonly events: readonly RunEvent[];
  readonly revision: number;
  /** The fields of the record that have changed since the poll's revision. */
  readonly changes: Partial<RunRecord>;
  /** What was appended to each mirrored file, in Base64. */
  readonly appended: Readonly<Record<string, string>>;
  /** Whether a visitor takes calls. */
  readonly isServing: boolean;
  /** Whether the run directory is complete. */
  readonly isDone: boolean;
}
