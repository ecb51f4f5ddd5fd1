/** Says why the call watcher may not look into a node. The kernel applies the rules of ptrace(2) to that. */
import { whatRootLacks } from '../capabilities.ts';
import { type Machine, THIS_MACHINE } from '../namespaces/availability.ts';

const AS_ROOT = 'run it as root';

/** Returns the cause, as far as it is known, and the step that helps. */
export function howToSeeCalls(machine: Pick<Machine, 'isRoot' | 'hasCapability' | 'setting'> = THIS_MACHINE): string {
  const scope = machine.setting('kernel/yama/ptrace_scope') ?? '0';
  if (scope === '3') return 'kernel.yama.ptrace_scope is 3, which also applies to root: boot with a lower value';
  if (!machine.isRoot) return scope === '0' ? AS_ROOT : `${AS_ROOT}, or set kernel.yama.ptrace_scope to 0`;
  return (
    whatRootLacks(['SYS_PTRACE'], machine.hasCapability) ??
    'allow ptrace in the AppArmor or SELinux policy that confines Gameday, or start its container with `--privileged`'
  );
}
