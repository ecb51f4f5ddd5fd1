import type { Launcher } from '../../run/index.ts';
import type { Context } from '../cli/context.ts';
import { obtainProgramFolders, obtainTools, withProgress } from '../cli/obtain_tools.ts';
import { LAUNCHER_VARIABLE } from '../cli/signals.ts';

/** Lets a run start this command again, in namespaces. */
export function createLauncher(context: Context): Launcher {
  return {
    command: context.ownCommand,
    environment: { [LAUNCHER_VARIABLE]: String(process.pid) },
    signals: context.signals,
    obtainTools: (names) => obtainTools(context, names),
    withProgress: (work) => withProgress(context, work),
    obtainPrograms: (manifest, parameters) => obtainProgramFolders(context, manifest, parameters),
  };
}
