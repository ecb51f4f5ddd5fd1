/** The protocol between the orchestrator and the process that calls a hook of the manifest, such as `setUpCluster`. */
import type { ClusterPlan, NodeCommand, NodePlace } from '../../api/system.ts';

export interface HookOrder {
  /** The group that has the hook, if it is not at the top of the manifest. */
  readonly group?: string | undefined;
  readonly name: string;
  /** The hook's first argument, if it is about one node. */
  readonly node?: NodePlace;
  readonly plan: ClusterPlan;
  /** The last argument of a hook of `membership`, and only of such a hook. */
  readonly others?: readonly NodePlace[];
  /** The folder for the `files` of the commands that it returns. */
  readonly dataDirectory: string;
  readonly answerFile: string;
}

/** A hook that does its work itself has no commands; `value` is its result, if that is true or false. After a mistake in the manifest, another try cannot help. */
export type HookAnswer =
  | { readonly commands: readonly NodeCommand[]; readonly value?: boolean | undefined }
  | { readonly failure: string; readonly isMistake: boolean };
