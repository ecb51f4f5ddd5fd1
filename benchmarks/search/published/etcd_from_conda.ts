/** The etcd example with the builds of conda-forge, which has releases of 3.4. Those are no Go modules. */
import type { System } from '../../../api/system.ts';
import etcd from '../../../examples/etcd/system.ts';

// The example's rules and scenarios are in its own folder, and it accepts only releases from 3.5 on.
const { files, defaultScenario, release, ...common } = etcd;

export default {
  ...common,
  parameters: { ...etcd.parameters, version: '3.4.16' },
  programs: ({ version }) => [`conda:etcd@${version}`],
} satisfies System;
