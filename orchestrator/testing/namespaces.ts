/** For tests that need network namespaces. */
import { describeWith } from '../../basics/testing/needs.ts';
import { namespaceAvailable } from '../programs/namespaces/availability.ts';

export const describeWithNamespaces = describeWith('namespaces', namespaceAvailable('network') === true);
