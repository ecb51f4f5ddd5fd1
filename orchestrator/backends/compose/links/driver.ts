/** Adds the faults between containers to a driver. A run without such a fault gets no filter, and its networks stay untouched. */

import { messageOf } from '../../../../basics/message_of.ts';
import { within } from '../../../../basics/within.ts';
import { LINK_FILTER } from '../../../../tools/programs/obtain.ts';
import type { Cluster, ClusterNode } from '../../../members/types.ts';
import { GamedayError } from '../../../model/error.ts';
import type { FaultPlan } from '../../../model/scenario.ts';
import type { ClusterDriver } from '../../../run/index.ts';
import { ContainerNode } from '../container_node.ts';
import { copyLeftBy } from '../copy_place.ts';
import { importHelper, obtainHelper } from '../program_image.ts';
import { containerLinkFaults, needsFilters } from './faults.ts';
import { ContainerNetwork, type Member } from './network.ts';

const START_MS = 120_000;
const REMEDY = 'Docker must let a container have NET_ADMIN and NET_RAW; where it cannot, use `pause` or `kill`';

export function withLinkFaults(driver: ClusterDriver): ClusterDriver {
  /** The network of each cluster, by its first member. A search starts many clusters with one driver. */
  const networks = new WeakMap<ClusterNode, ContainerNetwork>();
  return {
    ...driver,
    async start(options, run) {
      const { faults } = run.options.loaded.scenario;
      const plans = faults.filter((plan) => needsFilters(plan, faults));
      if (plans.length === 0) return driver.start(options, run);
      const program = await obtainHelper(LINK_FILTER, run, options.signal);
      const cluster = await driver.start(options, run);
      const copy = copyLeftBy(run.journal.directory.path)!.name;
      const network = new ContainerNetwork(copy, cluster.all.map(memberOf), sendersOf(plans, cluster));
      const stop = async (graceMs: number) => {
        network.close();
        await cluster.stop(graceMs);
      };
      try {
        await importHelper(copy, program, options.signal);
        await within(START_MS, 'starting the filters', () => network.update(), options.signal);
      } catch (error) {
        await stop(0);
        options.signal.throwIfAborted();
        throw refusal(plans[0]!, error);
      }
      networks.set(cluster.all[0]!, network);
      return { ...cluster, stop };
    },
    faults(members) {
      const network = networks.get(members[0]!);
      return { ...driver.faults?.(members), ...(network && containerLinkFaults(network, members)) };
    },
  };
}

function memberOf(node: ClusterNode): Member {
  if (!(node instanceof ContainerNode)) throw new TypeError(`${node.name} is no container`);
  return { index: node.index, name: node.name, id: node.container.id };
}

/** Only the two sides of a pair need filters. Any other target may involve all containers. */
function sendersOf(plans: readonly FaultPlan[], { all }: Cluster): Set<number> {
  const everybody = all.map(({ index }) => index);
  return new Set(plans.flatMap(({ containers = [], peers }) => (peers ? [...containers, ...peers] : everybody)));
}

function refusal({ name, kind }: FaultPlan, error: unknown): GamedayError {
  const hint = (error instanceof GamedayError && error.hint) || REMEDY;
  const message = `the fault "${name}" (${kind}) needs filters next to the containers, and ${messageOf(error)}`;
  return new GamedayError('COMPOSE', message, { hint });
}
