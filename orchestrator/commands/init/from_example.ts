/** The mode of `init` that copies an example, such as Redis with Sentinel. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { writeHomeLibrary } from '../../files/home_library.ts';
import { exampleFiles, exampleNames, examplePackages, PACKAGE_FILE } from '../../home/init/examples.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { suggestion } from '../../model/problems.ts';
import { shellWord } from '../../model/shell_word.ts';
import { type Context, pathWord } from '../cli/context.ts';
import { checkedName, type Destination, type InitFlags } from './options.ts';
import { printNextSteps, writeFiles } from './writing.ts';

export function initFromExample(
  context: Context,
  destination: Destination,
  example: string,
  flags: InitFlags,
): ExitCode {
  const known = exampleNames();
  if (!known.includes(example))
    throw new GamedayError('USAGE', `--from "${example}": expected ${known.join(', ')}${suggestion(example, known)}`);
  const { directory } = destination;
  const name = checkedName(flags.name ?? example, false, context.systems.names());
  const hasPackageFile = existsSync(join(directory, PACKAGE_FILE));
  const files = exampleFiles(example, name).filter(({ path }) => !(hasPackageFile && path === PACKAGE_FILE));
  writeFiles(context, destination, name, files);
  writeHomeLibrary(directory);
  const install = [
    'npm install',
    ...(directory === context.workingDirectory ? [] : ['--prefix', pathWord(context, directory)]),
    ...(hasPackageFile ? ['--save-dev', ...examplePackages(example).map(shellWord)] : []),
  ];
  printNextSteps(context, destination, ['run'], install.join(' '));
  return EXIT.pass;
}
