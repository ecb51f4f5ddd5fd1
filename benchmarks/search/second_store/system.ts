/** The store in which the benchmark of the search plants its new bugs. Its clients speak the protocol of the first store. */
import type { System } from '../../../api/system.ts';
import { buildGoModule } from '../../build.ts';
import { connect } from '../store/connection.ts';

// Built when the manifest is loaded, because the nodes may start in a namespace without a network.
const program = await buildGoModule('search/second_store');

export default {
  version: 1,
  name: 'second-store',
  title: 'A small primary-backup key-value store',
  nodes: { default: 3, min: 3, max: 7 },
  ports: ['client', 'peer'],
  parameters: { bug: 'none' },
  start(node, { nodes, parameters }) {
    if (program === null)
      throw new Error('the store is built with Go: put a recent `go`, or `micromamba`, on the PATH');
    return [
      program,
      `-id=${node.index}`,
      `-data=${node.dataDirectory}`,
      `-client=${node.host}:${node.ports.client}`,
      `-peers=${nodes.map(({ host, ports }) => `${host}:${ports.peer}`).join()}`,
      `-bug=${parameters.bug}`,
    ];
  },
  connect,
} satisfies System;
