/** `../etcd_from_conda.ts` for the older search, without the fields that it does not know. */
import type { System } from '../../../../api/system.ts';
import etcd from '../etcd_from_conda.ts';

const { membership, ...common } = etcd;
const { job, ...metrics } = etcd.metrics;

export default {
  ...common,
  metrics,
  search: { parameters: etcd.search(etcd.parameters).parameters },
} satisfies System;
