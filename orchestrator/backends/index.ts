/** The places where the nodes of a run can be. */
export { BackendChoice, type BackendFlagValues, backendOfRun, type Needs } from './choice.ts';
export { targetsOption } from './elsewhere/backend.ts';
export { kubernetes } from './kubernetes/backend.ts';
export { exportExperiment } from './kubernetes/experiment/export.ts';
export { BACKENDS } from './list.ts';
export { ProcessCluster } from './processes/cluster.ts';
export { ProxyNetwork } from './processes/network/proxies.ts';
export type { ProcessNode } from './processes/node.ts';
