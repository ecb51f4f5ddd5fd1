/** The mode of `init` that copies an example, such as Redis with Sentinel. */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { suggestion } from '../../basics/suggestion.ts';
import { writeHomeLibrary } from '../files/home_library.ts';
import { GamedayError } from '../model/error.ts';
import { shellWord } from '../model/shell_word.ts';
import { exampleFiles, exampleNames, examplePackages, PACKAGE_FILE, repositoryFiles } from './examples.ts';
import { initFromRepository } from './from_repository.ts';
import { checkedName, type Destination, type InitOptions, pathWord } from './options.ts';
import { Repository } from './repository.ts';
import { type CreatedHome, writeFiles } from './writing.ts';

const NPM = {
  lockFile: 'package-lock.json',
  program: 'npm',
  verb: 'install',
  folderFlag: '--prefix',
  devFlag: '--save-dev',
};
const INSTALLERS = [
  NPM,
  { lockFile: 'pnpm-lock.yaml', program: 'pnpm', verb: 'add', folderFlag: '--dir', devFlag: '--save-dev' },
  { lockFile: 'yarn.lock', program: 'yarn', verb: 'add', folderFlag: '--cwd', devFlag: '--dev' },
];

/** Returns the package manager of the project around the folder. npm would damage what another one has installed. */
function installerFor(folder: string): typeof NPM {
  const found = INSTALLERS.find(({ lockFile }) => existsSync(join(folder, lockFile)));
  const isTop = existsSync(join(folder, '.git')) || dirname(folder) === folder;
  return found ?? (isTop ? NPM : installerFor(dirname(folder)));
}

export async function initFromExample(
  destination: Destination,
  example: string,
  flags: InitOptions,
): Promise<CreatedHome> {
  const known = exampleNames();
  if (!known.includes(example))
    throw new GamedayError('USAGE', `--from "${example}": expected ${known.join(', ')}${suggestion(example, known)}`);
  const { directory } = destination;
  const name = checkedName(flags.name ?? example, false, destination.takenNames);
  const ofTeam = repositoryFiles(example);
  if (ofTeam !== undefined) {
    const { paths } = writeFiles(destination, name, ofTeam);
    const adopted = await initFromRepository(destination, { name }, new Repository(directory));
    return { ...adopted, paths: [...paths, ...adopted.paths], commands: ['run', 'run --dependencies'] };
  }
  const hasPackageFile = existsSync(join(directory, PACKAGE_FILE));
  const files = exampleFiles(example, name).filter(({ path }) => !(hasPackageFile && path === PACKAGE_FILE));
  const written = writeFiles(destination, name, files);
  writeHomeLibrary(directory);
  const packages = examplePackages(example);
  if (packages.length === 0) return { ...written, commands: ['run'] };
  const installer = hasPackageFile ? installerFor(directory) : NPM;
  const place =
    directory === destination.workingDirectory ? [] : [installer.folderFlag, pathWord(destination, directory)];
  const install = [
    installer.program,
    // Yarn takes the folder only before the verb.
    ...(installer.program === 'yarn' ? [...place, installer.verb] : [installer.verb, ...place]),
    ...(hasPackageFile ? [installer.devFlag, ...packages.map(shellWord)] : []),
  ];
  return { ...written, preparation: install.join(' '), commands: ['run'] };
}
