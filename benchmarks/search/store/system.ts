/** The store in which the benchmark of the search plants its bugs. */
import type { System } from '../../../api/system.ts';
import { buildGoModule } from '../../build.ts';
import { connect } from './connection.ts';
import { idOf, membership, peerAddress } from './membership.ts';

// Built when the manifest is loaded, because the nodes may start in a namespace without a network.
const program = await buildGoModule('search/store');

export default {
  version: 1,
  name: 'store',
  title: 'A small key-value store on Raft',
  nodes: { default: 3, min: 3, max: 7 },
  ports: ['client', 'peer'],
  parameters: { bug: 'none' },
  start(node, { nodes, parameters }) {
    if (program === null)
      throw new Error('the store is built with Go: put a recent `go`, or `micromamba`, on the PATH');
    const founders = nodes.map((member) => `${idOf(member)}=${peerAddress(member)}`);
    return [
      program,
      `-id=${idOf(node)}`,
      `-data=${node.dataDirectory}`,
      `-client=${node.host}:${node.ports.client}`,
      `-peer=${peerAddress(node)}`,
      `-bug=${parameters.bug}`,
      ...(node.joins ? [] : [`-found=${founders.join()}`]),
    ];
  },
  connect,
  membership,
  files: { scenarios: '../planted' },
} satisfies System;
