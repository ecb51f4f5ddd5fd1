/** Under sudo, what Gameday writes into the user's folders becomes the user's when the command ends. */
import { lstatSync } from 'node:fs';
import { flushCompileCache } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { onWritten, tidy } from '../../files/housekeeping.ts';
import { SudoUser } from './sudo_user.ts';

/** @param root Gameday's own folder */
export function giveFilesAtExit(root: string, environment: NodeJS.ProcessEnv): void {
  const [uid, gid] = [Number(environment.SUDO_UID), Number(environment.SUDO_GID)];
  if (!(uid > 0 && gid >= 0)) return;
  const user = new SudoUser({ uid, gid });
  const written = new Set<string>();
  onWritten(({ path, isNew }) => {
    written.add(resolve(path));
    // A new file is given at once, so that the user can go on working there even if this process is killed.
    if (isNew) user.give(path);
  });
  const finish = () => {
    for (const path of outermost(written)) user.give(path);
    flushCompileCache?.();
    const modules = join(root, 'node_modules');
    user.give(lstatSync(modules, { throwIfNoEntry: false })?.uid === 0 ? modules : join(modules, '.cache'));
    user.giveCaches(environment);
  };
  process.once('exit', () => tidy('give the files of this command to the user who ran sudo', finish));
}

function outermost(paths: ReadonlySet<string>): string[] {
  const isInside = (path: string): boolean =>
    path !== dirname(path) && (paths.has(dirname(path)) || isInside(dirname(path)));
  return [...paths].filter((path) => !isInside(path));
}
