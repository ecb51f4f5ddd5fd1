import { attacksIn, isAmong, MISBEHAVIOURS } from '../../../services/avalanche/faults/fault_set.ts';
import { parametersFor } from '../../../services/avalanche/host/parameters.ts';
import type { ClusterModel, ModelProcess } from '../../cluster/types.ts';
import { Clients, SCRIPTS } from './clients.ts';
import { Disk } from './disk.ts';
import { Host, type Network } from './host.ts';

/** QR-Avalanche as a scenario runs it: processes with many nodes each. */
export const avalancheCluster: ClusterModel = {
  scripts: Object.keys(SCRIPTS),
  misbehaviours: MISBEHAVIOURS.filter((name) => attacksIn([name]) !== null),
  unmodelled: /^http_|_(refused|bytes|frames|records|signatures)_|_backlog_|_checkpoint_seconds/,
  assumptions: 'A signature takes 2.1 ms to make and 0.37 ms to verify. Processors and bandwidth are never used up.',
  create({ machines, hostNodes, script, deadlineUs }) {
    const stakes = Array.from({ length: machines.count * hostNodes }, () => 1);
    const parameters = parametersFor({ stakes, own: { length: hostNodes } });
    const network: Network = { machines, hostNodes, stakes, parameters, hosts: [] };
    return {
      processes: Array.from({ length: machines.count }, (_, index) => processOf(network, index)),
      clients: new Clients(network, script, deadlineUs),
    };
  },
};

function processOf(network: Network, index: number): ModelProcess {
  const { hosts, machines } = network;
  const disk = new Disk(machines, index);
  return {
    start(metrics) {
      hosts[index] = new Host(network, index, disk, metrics);
    },
    crash() {
      disk.crash();
      hosts[index]!.requests.abandon();
    },
    isReady: () => 3 * (hosts[index]!.peersConnected + 1) > 2 * machines.count,
    obey({ misbehaviour = [], hosting }) {
      const attacks = attacksIn(misbehaviour);
      hosts[index]!.nodes.misbehave((node) => (isAmong(node, hosting?.misbehaving_share ?? 1) ? attacks : null));
    },
    state() {
      const { nodes, requests } = hosts[index]!;
      const { height, last, underWay } = nodes.slowest;
      return underWay.transactions + requests.size > 0 ? null : { appliedIndex: height, hash: last || 'none' };
    },
    entries: () => disk.entries(),
  };
}
