/** Gives the commands that a hook of the manifest returns a folder for their `files`, and a way to start. */

import { mkdirSync, rmSync } from 'node:fs';
import type { ClusterPlan, NodeCommand } from '../../../api/system.ts';
import type { ClusterNode, ClusterOptions } from '../../members/types.ts';
import { launcher } from './launcher.ts';
import { NodeData } from './node_data.ts';
import type { SetUpOptions } from './set_up.ts';

export interface CommandPlace extends Pick<ClusterOptions, 'registry' | 'network' | 'home'> {
  /** The folder, which lies beside the data directories. */
  readonly directory: string;
  /** The member in whose network namespace the commands run. */
  readonly host: Pick<ClusterNode, 'index' | 'place'>;
  readonly plan: ClusterPlan;
}

export function prepareCommands(
  [first]: readonly NodeCommand[],
  { directory, host, plan, registry, network, home }: CommandPlace,
): Pick<SetUpOptions, 'data' | 'launch'> {
  // The nodes run by now, and may have put a link or a folder of their own there.
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory);
  const places = [...plan.nodes, ...(plan.backing ?? []), ...(plan.outside ?? [])];
  const data = new NodeData(
    directory,
    places.map(({ dataDirectory }) => dataDirectory),
  );
  data.begin(first?.user);
  data.finish();
  const wrap = network && ((words: readonly string[]) => network.wrap(host.index, words));
  const place = { ...host.place, dataDirectory: directory };
  return { data, launch: launcher({ place, plan, registry, workingDirectory: home, wrap }) };
}
