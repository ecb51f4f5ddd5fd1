import { avalancheCluster } from '../services/avalanche/model/model.ts';
import type { ClusterModel } from './cluster/types.ts';

/** The systems whose scenarios can run in virtual time. */
export const CLUSTER_MODELS: ReadonlyMap<string, ClusterModel> = new Map([['avalanche', avalancheCluster]]);
