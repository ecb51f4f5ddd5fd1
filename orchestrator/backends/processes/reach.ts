/** What a command with a `user` needs to reach, even where it lies below a folder that is closed to that account. */
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join, resolve } from 'node:path';
import type { ClusterPlan } from '../../../api/system.ts';
import { GamedayError } from '../../model/error.ts';
import { shellWord } from '../../model/shell_word.ts';
import { installationOf } from '../../programs/process/installation.ts';
import type { Account } from './account.ts';
import { type Cover, coversFor, foldersAbove, isClosed, mayCover, statsOf } from './covers.ts';

const ROOT = join(import.meta.dirname, '../../..');

export interface Needs {
  readonly account: Account;
  readonly plan: ClusterPlan;
  readonly home: string;
  /** The file of the command's program. */
  readonly program: string;
  /** Its arguments and the values of its variables. */
  readonly texts: readonly string[];
  /** Its `PATH`. */
  readonly path: string;
}

/** @throws PROCESS_START if the program or the data are out of reach, and this root cannot change that */
export function coversOf(needs: Needs, canCover = mayCover()): Cover[] {
  const { account, plan, program } = needs;
  if (canCover) return coversFor(pathsOf(needs), account);
  const folders = [program, plan.sharedDirectory].flatMap((path) => foldersAbove(realpathSync(path)));
  const closed = [...new Set(folders)].filter((folder) => isClosed(statSync(folder), account));
  if (closed.length === 0) return [];
  throw new GamedayError(
    'PROCESS_START',
    `the \`user\` "${account.name}" cannot reach its program or its data under ${closed[0]}, and root may not mount here without the capability SYS_ADMIN`,
    {
      hint: `grant access with \`chmod o+x ${closed.map(shellWord).join(' ')}\`, or set XDG_CACHE_HOME and GAMEDAY_DIRECTORY to folders that it can access`,
    },
  );
}

function pathsOf({ account, plan, home, program, texts, path }: Needs): string[] {
  const programs = [program, ...Object.values(plan.tools)].filter(existsSync);
  const programFolders = [...programs, ...programs.map((file) => realpathSync(file))].map(dirname);
  const named = texts.flatMap((text) => text.split(/[=:]/)).filter((text) => text.includes('/'));
  return [
    plan.sharedDirectory,
    ...projectOf(home, account),
    ...[ROOT, ...modulesAbove(ROOT)],
    ...programs,
    ...[...programFolders, ...(plan.programFolders ?? [])].flatMap(installationOf),
    ...path.split(delimiter).filter(isAbsolute),
    ...named.map((text) => resolve(home, text)),
  ];
}

/** Lists the home, its repository and its packages. If the account may not enter the home, its hidden entries are left out. */
function projectOf(home: string, account: Account): string[] {
  const repository = foldersAbove(home).findLast((folder) => statsOf(join(folder, '.git')));
  const names = isClosed(statSync(home), account) ? readdirSync(home).filter((name) => !name.startsWith('.')) : [];
  return [home, ...names.map((name) => join(home, name)), ...(repository ? [repository] : []), ...modulesAbove(home)];
}

function modulesAbove(folder: string): string[] {
  return [...foldersAbove(folder), folder].map((each) => join(each, 'node_modules'));
}
