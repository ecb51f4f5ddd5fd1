/** Warns of the containers that have power over this machine, which no network confines. */

import type { Layout } from '../../../inputs/compose/layout.ts';

/** Matches the capabilities that no namespace confines. */
const MACHINE_CAPABILITY = /^(CAP_)?(ALL|SYS_(ADMIN|MODULE|RAWIO|TIME)|DAC_READ_SEARCH|BPF)$/i;

export function privilegeWarnings({ project, started }: Layout): string[] {
  return started.flatMap((name) => {
    const service = project.services[name]!;
    const { build, pre_start: before = [], post_start: after = [], pre_stop: atStop = [] } = service;
    const given = {
      privileged: [service, build, ...before, ...after, ...atStop].some((each) => each?.privileged),
      cap_add: service.cap_add?.some((capability) => MACHINE_CAPABILITY.test(capability)),
      device_cgroup_rules: service.device_cgroup_rules !== undefined,
      entitlements: build?.entitlements?.includes('security.insecure'),
    };
    const [key] = Object.entries(given).find(([, isGiven]) => isGiven) ?? [];
    return key === undefined ? [] : `the copy of ${name} can reach this machine's kernel and devices (\`${key}\`)`;
  });
}
