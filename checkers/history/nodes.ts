/** Names the node of an operation. A negative number stands for no single node, as when a driver chooses the node itself. */

/** The node of an operation if it is not known which one answered, and of entries that were put together from several. */
export const NO_NODE = -1;

export function isNode(node: number): boolean {
  return node >= 0;
}

/** Returns `node 2`, or `the cluster`. */
export function nodeName(node: number): string {
  return isNode(node) ? `node ${node}` : 'the cluster';
}

/** Returns ` at node 2`, or nothing. */
export function atNode(node: number): string {
  return isNode(node) ? ` at node ${node}` : '';
}
