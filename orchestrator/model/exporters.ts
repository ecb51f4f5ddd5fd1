import type { SystemManifest } from '../../api/system.ts';

/** Whether the exporters of the system's members are redirected to the run, so that they do not reach their usual addresses. */
export function redirectsExporters({ exporters }: Pick<SystemManifest, 'exporters'>): boolean {
  return exporters !== 'keep';
}
