import { expect, test } from '@jest/globals';
import { type Capability, hasCapability } from '../capabilities.ts';
import { howToSeeCalls } from './permissions.ts';

const OF_DOCKER = '00000000a80425fb';
const ALL = '000001ffffffffff';

test.each([
  ['a user under Yama', false, '0', '1', /^run it as root, or set kernel.yama.ptrace_scope to 0$/],
  ['a user without Yama', false, '0', undefined, /^run it as root$/],
  ['root in a container', true, OF_DOCKER, '1', /^root is missing the capability SYS_PTRACE: .*--cap-add SYS_PTRACE/],
  ['root where nobody may trace', true, ALL, '3', /^kernel.yama.ptrace_scope is 3/],
  ['root under a security policy', true, ALL, '1', /^allow ptrace in the AppArmor or SELinux policy/],
])('%s is told what helps', (_, isRoot, effective, scope, advice) => {
  const has = (name: Capability) => hasCapability(name, `CapPrm:\t${ALL}\nCapEff:\t${effective}\n`);
  expect(howToSeeCalls({ isRoot, hasCapability: has, setting: () => scope })).toMatch(advice);
});
