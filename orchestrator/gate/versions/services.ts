/** Compares the images, files and settings of two versions of a project, and finds changes that reach neither. */

import { join } from 'node:path';
import { listText } from '../../../basics/list_text.ts';
import { isCode } from '../../inputs/versions/code.ts';
import type { Ingredients } from '../../members/types.ts';
import { type Checkouts, contains, holdsChange } from './difference.ts';
import { mountedCode, rebuiltCode } from './mounted_code.ts';

/** Matches the files from which no image is made. */
const INERT = /\.md$|^(docs?|tests?|spec|e2e)\/|(^|\/)\.[^/]|(^|\/)(docker-)?compose[^/]*\.ya?ml$/;
const NAMED_MAX = 3;

export const UNTESTED = 'leave it out of `compose.tested` in the manifest';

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

  const all = [...(base ?? []), ...head];
  const stray = sourcesOf(all).find((path) => holdsChange(checkouts, path));
  if (stray !== undefined)
    return {
      differences,
      doubt: `both sides use ${stray} from your worktree instead of their own: use a relative path for it`,
    };
  const shared = head.find(
    (each) =>
      tested.includes(each.service) &&
      each.image !== undefined &&
      each.imageContent === named(base, each.service)?.imageContent &&
      (differences.length === 0 || mountedCode(each, checkouts.trees.head).length === 0),
  );
  const unproven = unprovenChanges(all, checkouts);
  if (shared !== undefined && unproven.length > 0) {
    const advice = shared.renderedFrom
      ? `build an image of each version, and pass --base image/${shared.service}=OLD --head image/${shared.service}=NEW`
      : `add \`build\` to it or, if it runs none of your code, ${UNTESTED}`;
    return {
      differences,
      doubt: `both sides ran the image ${shared.image}, which neither builds, so the change to ${some(unproven)} was not measured in ${shared.service}: ${advice}`,
    };
  }
  const unused = changesOutside(sourcesOf(all), checkouts);
  if (unused.length > 0) return { differences, note: `no container mounts or is built from ${some(unused)}` };
  return {
    differences,
    note: base && differences.length === 0 ? 'both sides ran the same images, files and settings' : undefined,
  };
}

function sourcesOf(services: readonly Ingredients[]): string[] {
  return [...new Set(services.flatMap((each) => [...each.builtFrom, ...each.mounted, ...(each.renderedFrom ?? [])]))];
}

/** Returns the changed files that may belong to a program, and lie outside these paths. */
function changesOutside(paths: readonly string[], checkouts: Checkouts): string[] {
  const used = new Set([...changedIn(paths, checkouts), ...(checkouts.ofGate ?? [])]);
  return (checkouts.changed ?? []).filter((path) => !used.has(path) && !INERT.test(path));
}

/**
 * Returns the changes that a ready image may lack. That another service has changed code proves nothing, since a worker or a
 * migration is often built from the application's folder. A service that takes the whole repository is no evidence for any file.
 */
function unprovenChanges(services: readonly Ingredients[], checkouts: Checkouts): string[] {
  const isPart = (path: string) => !Object.values(checkouts.trees).includes(path);
  const ofChart = services.flatMap(({ renderedFrom = [] }) => renderedFrom).filter(isPart);
  const code = changesOutside(ofChart, checkouts).filter(isCode);
  return [...new Set([...changesOutside(sourcesOf(services).filter(isPart), checkouts), ...code])];
}

function changesOf(base: Ingredients, head: Ingredients, checkouts: Checkouts | undefined): string[] {
  const changes: string[] = [];
  if (base.imageContent !== head.imageContent) {
    const sources = changedIn(head.builtFrom, checkouts);
    if (base.image !== head.image) changes.push(`image ${base.image ?? 'built'} → ${head.image ?? 'built'}`);
    else changes.push(`a different image${sources.length === 0 ? '' : `, after changes to ${some(sources)}`}`);
  } else if (base.image !== head.image) changes.push('the same image under a different name');
  const files = changedIn([...base.mounted, ...head.mounted], checkouts);
  if (checkouts !== undefined) files.push(...rebuiltCode(head, checkouts));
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

function some(paths: readonly string[]): string {
  return listText(
    paths.length > NAMED_MAX ? [...paths.slice(0, NAMED_MAX), `${paths.length - NAMED_MAX} more`] : paths,
  );
}
