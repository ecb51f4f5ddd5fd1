/** How the checkers read the graph after the load: each node and edge is an entry, with the value that the load has written. */

import type { SystemCheckers } from '../../api/system.ts';
import { ask, pages } from '../kit/pages.ts';
import type { GraphEdgeView, GraphNodeView, GraphStatus } from './api.ts';

const PAGE = 5000;

export const checkers: SystemCheckers = {
  model: 'replicated',
  async *readAll(nodeUrl, signal) {
    for await (const response of pages(nodeUrl, `/nodes?limit=${PAGE}`, signal)) {
      const { nodes } = (await response.json()) as { readonly nodes: readonly GraphNodeView[] };
      for (const { id, properties } of nodes) yield { key: id, value: String(properties.value) };
    }
    for await (const response of pages(nodeUrl, `/edges?limit=${PAGE}`, signal)) {
      const { edges } = (await response.json()) as { readonly edges: readonly GraphEdgeView[] };
      for (const { id, from, to } of edges) yield { key: id, value: `${from} to ${to}` };
    }
  },
  async state(nodeUrl, signal) {
    const response = await ask(`${nodeUrl}/status`, signal);
    const { operations, stateHash } = (await response.json()) as GraphStatus;
    // There is no index of applied changes here, but nodes with the same operations have the same digest.
    return { appliedIndex: Number.parseInt(operations.digest.slice(0, 13), 16), hash: stateHash };
  },
};
