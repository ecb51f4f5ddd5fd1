/** Compares the images, files and settings of two versions of a project, and finds changes that reach neither. */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { listText } from '../../../basics/list_text.ts';
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { Ingredients } from '../../members/types.ts';
import { type Checkouts, contains, holdsChange } from './difference.ts';

/** Matches the files of a mount that are settings or data, so that the service's program must be in its image. */
const NO_PROGRAM =
  /^\.|\.(?:json|ya?ml|toml|conf|cfg|ini|env|properties|xml|txt|md|pem|crt|key|sh|html|sql|csv|template|log)$/;
/** Matches the files from which no image is made. */
const INERT = /\.md$|^(docs?|tests?|spec|e2e)\/|(^|\/)\.[^/]|(^|\/)(docker-)?compose[^/]*\.ya?ml$/;
const NAMED_MAX = 3;

export interface Inspection {
  readonly differences?: readonly string[];
  /** Why both sides may have run the same code, with advice. */
  readonly doubt?: string | undefined;
  readonly note?: string | undefined;
}

/** @param base absent if the base is a stored result */
export function compareServices(
  base: readonly Ingredients[] | undefined,
  head: readonly Ingredients[],
  tested: readonly string[],
  checkouts: Checkouts | undefined,
): Inspection {
  const named = (all: readonly Ingredients[] | undefined, name: string) => all?.find(({ service }) => service === name);
  const names = base === undefined ? [] : new Set([...head, ...base].map(({ service }) => service));
  const differences = [...names].flatMap((name) => {
    const [before, after] = [named(base, name), named(head, name)];
    const found =
      before && after ? changesOf(before, after, checkouts) : [`only the ${after ? 'head' : 'base'} has it`];
    return found.length === 0 ? [] : [`${name}: ${found.join('; ')}`];
  });
  if (checkouts === undefined) return { differences };

  const sources = [...(base ?? []), ...head].flatMap(({ builtFrom, mounted }) => [...builtFrom, ...mounted]);
  const stray = sources.find((path) => holdsChange(checkouts, path));
  if (stray !== undefined)
    return {
      differences,
      doubt: `both sides use ${stray} of your worktree, in place of their own: name it by a relative path`,
    };
  const outside = (paths: readonly string[]) => {
    const used = new Set([...changedIn(paths, checkouts), ...(checkouts.ofGate ?? [])]);
    return (checkouts.changed ?? []).filter((path) => !used.has(path) && !INERT.test(path));
  };
  const unused = outside(sources);
  // Another service that takes the whole repository, such as a migration, does not show that the code ran.
  const unproven = outside(sources.filter((path) => !Object.values(checkouts.trees).includes(path)));
  const shared = head.find(
    (each) =>
      tested.includes(each.service) &&
      each.image !== undefined &&
      (differences.length === 0 || !mountsProgram(each, checkouts)) &&
      each.imageContent === named(base, each.service)?.imageContent,
  );
  if (shared !== undefined && unproven.length > 0) {
    const same = `both sides ran the image ${shared.image}, which neither builds`;
    return {
      differences,
      doubt: `${same}, so the change of ${some(unproven)} was not measured: give ${shared.service} a \`build\``,
    };
  }
  if (unused.length > 0) return { differences, note: `no container is built from ${some(unused)}, or mounts that` };
  return {
    differences,
    note: base && differences.length === 0 ? 'both sides ran the same images, files and settings' : undefined,
  };
}

function changesOf(base: Ingredients, head: Ingredients, checkouts: Checkouts | undefined): string[] {
  const changes: string[] = [];
  if (base.imageContent !== head.imageContent) {
    const sources = changedIn(head.builtFrom, checkouts);
    if (base.image !== head.image) changes.push(`image ${base.image ?? 'built'} → ${head.image ?? 'built'}`);
    else changes.push(`another image${sources.length === 0 ? '' : `, after the change of ${some(sources)}`}`);
  } else if (base.image !== head.image) changes.push('the same image under another name');
  const files = changedIn([...base.mounted, ...head.mounted], checkouts);
  if (files.length > 0) changes.push(`mounts ${some(files)}`);
  const { base: from = '', head: to = '' } = checkouts?.trees ?? {};
  const differs = (key: string) =>
    JSON.stringify(base.settings[key])?.replaceAll(from, to) !== JSON.stringify(head.settings[key]);
  const keys = Object.keys({ ...base.settings, ...head.settings }).filter(differs);
  return keys.length === 0 ? changes : [...changes, `other ${listText(keys)}`];
}

/** Returns the changed files that lie at or below these paths of the checkouts, and the changed submodules above them. */
function changedIn(paths: readonly string[], checkouts: Checkouts | undefined): string[] {
  const trees = Object.values(checkouts?.trees ?? {});
  const own = paths.filter((path) => trees.some((tree) => contains(tree, path)));
  const overlaps = (file: string) => own.some((path) => contains(path, file) || contains(file, path));
  return (checkouts?.changed ?? []).filter((file) => trees.some((tree) => overlaps(join(tree, file))));
}

/** Whether the service mounts something of its checkout that may be a program. */
function mountsProgram({ mounted }: Ingredients, { trees }: Checkouts): boolean {
  const names = mounted
    .filter((path) => contains(trees.head, path))
    .flatMap((path) => orUndefined(() => readdirSync(path)) ?? [path]);
  return names.some((name) => !NO_PROGRAM.test(name));
}

function some(paths: readonly string[]): string {
  return listText(
    paths.length > NAMED_MAX ? [...paths.slice(0, NAMED_MAX), `${paths.length - NAMED_MAX} more`] : paths,
  );
}
