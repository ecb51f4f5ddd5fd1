/** The files that a checkout gets from the worktree, because git does not have them in that version. */

import { cpSync, existsSync, statSync, symlinkSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { parse } from 'yaml';
import type { SystemManifest } from '../../../api/system.ts';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { filesOf } from '../../programs/k6/imports.ts';
import type { Systems } from '../manifest/systems.ts';
import { isBelow } from '../system_files.ts';
import { type Repository, tryGit } from './repository.ts';

/** Matches settings, secrets and seed data. Any other file that git ignores may have been built from the worktree. */
const SETTINGS =
  /(^|\/)(\.env[^/]*$|\.?(secrets|envs)\/)|(password|passwd|secret|token|key|\.npmrc)$|\.(env|pem|crt|p12|jks|cnf|txt|ya?ml|json|toml|conf|ini|properties|sql|sql\.gz|csv|dump)$/;
/** The same within a folder that is named, which may hold the output of a build or a database's files. */
const IN_FOLDER = ['*.{pem,crt,key,sql,sql.gz,csv,dump}', '.env*'];
/** Matches the steps of a path up, and its first step down. */
const SIBLING = /^(\.\.\/)+(?!\.\.(\/|$))[^/]+/;

/** Returns the Compose files of a manifest whose nodes are containers. */
export function composeFiles({ compose, start }: SystemManifest, home: string): string[] {
  return start === undefined ? [compose?.file ?? []].flat().map((file) => resolve(home, file)) : [];
}

/** Returns the files and folders that describe a system to Gameday. */
export function describingFiles(
  { manifestFile, home, scenarioFolder }: Systems,
  { files, compose }: SystemManifest,
): string[] {
  const named = [scenarioFolder, compose?.prometheus, ...Object.values(files)]
    .flat()
    .filter((path) => typeof path === 'string');
  return [
    ...(manifestFile ? filesOf(manifestFile) : []),
    ...named.map((path) => resolve(home, path)).filter((path) => path !== home),
  ];
}

/**
 * Lists the files for a version that has no manifest, from the repository's root. The home of a Compose project or a chart is
 * the whole project, and the base must not get its new migrations.
 */
export async function filesOfHome(
  repository: Repository,
  systems: Systems,
  manifest: SystemManifest,
): Promise<string[]> {
  const isProject = composeFiles(manifest, systems.home).length > 0 || manifest.kubernetes !== undefined;
  const wanted = isProject ? describingFiles(systems, manifest) : [systems.home];
  const files = (await repository.homeFiles()).filter((file) =>
    wanted.some((path) => isBelow(path, join(systems.home, file))),
  );
  return files.map((file) => join(repository.prefix, file));
}

/** Returns each word of these files, and of the YAML files that they name, as a path. */
function namedPaths(files: readonly string[]): string[] {
  const pathsIn = (file: string) => {
    const words =
      textOrEmpty(file)
        .replaceAll(/\$\{?PWD\}?/g, '.')
        .match(/[\w./@+-]+/g) ?? [];
    return words.map((word) => resolve(dirname(file), word));
  };
  const named = files.flatMap(pathsIn);
  return [...named, ...named.filter((path) => /\.ya?ml$/.test(path)).flatMap(pathsIn)];
}

/**
 * Lets a path such as `../auth` lead from a checkout to what lies beside the user's repository.
 * @param top the folder above the checkout that may get links
 */
export function linkSiblings(
  repository: Repository,
  manifest: SystemManifest,
  tree: string,
  top = dirname(tree),
): void {
  const { root, prefix } = repository;
  for (const path of namedPaths(composeFiles(manifest, join(root, prefix))).filter((each) => existsSync(each))) {
    const way = SIBLING.exec(relative(root, path))?.[0];
    if (way === undefined) continue;
    const link = join(tree, way);
    if (isBelow(top, link) && !existsSync(link)) symlinkSync(join(root, way), link);
  }
}

/** Lists the settings that Compose reads or names and git ignores, such as `.env`, from the repository's root. */
export async function ignoredSettings({ root, prefix }: Repository, manifest: SystemManifest): Promise<string[]> {
  const home = join(root, prefix);
  const files = composeFiles(manifest, home);
  if (files.length === 0) return [];
  const folder = dirname(files[0]!);
  const read = [...files, ...globSync('*compose.override.y{,a}ml', { cwd: folder, absolute: true })];
  const variables = globSync('{,*/}.env*', { cwd: folder, expandDirectories: false });
  const paths = new Set([
    ...read,
    join(home, '.env'),
    ...variables.map((name) => join(folder, name)),
    ...namedPaths(read),
  ]);
  const found = [...paths]
    .filter((path) => isBelow(root, path))
    .flatMap((path) => {
      const entry = orUndefined(() => statSync(path));
      if (entry?.isDirectory())
        return globSync(basename(path) === 'secrets' ? '*' : IN_FOLDER, {
          expandDirectories: false,
          cwd: path,
          absolute: true,
        });
      return entry?.isFile() && SETTINGS.test(relative(root, path)) ? [path] : [];
    });
  return ignoredAmong(
    root,
    found.map((path) => relative(root, path)),
  );
}

/**
 * Lists the values files and the packed subcharts that git ignores, from the repository's root. A checkout gets only the versions
 * of subcharts that it names itself, because Helm would take any other without a word.
 */
export async function ignoredOfChart({ root, prefix }: Repository, { kubernetes }: SystemManifest, tree: string) {
  const subcharts = [kubernetes?.path ?? []].flat().flatMap((path) => {
    const chart = join(prefix, path);
    const { dependencies }: { dependencies?: { name: string; version: string }[] } =
      orUndefined(() =>
        parse(textOrEmpty(join(tree, chart, 'Chart.lock')) || textOrEmpty(join(tree, chart, 'Chart.yaml'))),
      ) ?? {};
    return (dependencies ?? []).map(({ name, version }) => join(chart, 'charts', `${name}-${version}.tgz`));
  });
  return ignoredAmong(root, [...subcharts, ...(kubernetes?.values ?? []).map((file) => join(prefix, file))]);
}

async function ignoredAmong(root: string, paths: readonly string[]): Promise<string[]> {
  const ignored: string[] = [];
  for (const path of new Set(paths))
    if ((await tryGit(root, ['check-ignore', '--', path])) !== undefined) ignored.push(path);
  return ignored;
}

/** Copies those of the files that the checkout lacks, and returns them. */
export function lend(files: readonly string[], root: string, tree: string): string[] {
  const missing = files.filter((file) => existsSync(join(root, file)) && !existsSync(join(tree, file)));
  for (const file of missing) cpSync(join(root, file), join(tree, file), { recursive: true, dereference: true });
  return missing;
}
