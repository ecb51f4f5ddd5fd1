/** Looks at the running sides: how do they differ, and does each run its own version? */

import { realpathSync } from 'node:fs';
import { listText } from '../../../basics/list_text.ts';
import type { Ingredients } from '../../members/types.ts';
import { groupsOf } from '../../model/groups.ts';
import { changedParameters } from '../../model/parameters.ts';
import { codeOf } from '../../programs/k6/imports.ts';
import { installationOf } from '../../programs/process/installation.ts';
import type { GateContext } from '../context.ts';
import type { Running } from '../measure/contender.ts';
import type { Site } from '../measure/loader.ts';
import { chartIngredients } from './chart.ts';
import { type Checkouts, whySameProgram } from './difference.ts';
import { identifyProgram, type Program } from './program.ts';
import { compareServices, type Inspection } from './services.ts';
import { servingChain } from './serving.ts';

/** @param checkouts absent if the sides differ in their parameters */
export async function inspectSides(
  all: readonly Running[],
  checkouts: Checkouts | undefined,
  context: GateContext,
): Promise<Inspection> {
  const [base, head] = [all.at(-2), all.at(-1)!];
  const services = { base: base && (await ingredientsOf(base)), head: await ingredientsOf(head) };
  const { routes, programs = [] } = head.run.journal.record;
  const found = services.head && compareServices(services.base, services.head, routes?.tested ?? [], checkouts);
  const differences = [...(found?.differences ?? []), ...(base ? changedPrograms(base, head) : [])];
  if (checkouts === undefined) return differences.length > 0 ? { differences } : compareValues(base!, head, context);
  if (found !== undefined) return found;
  const installed = programs.filter(({ source }) => source !== 'path').flatMap(({ folder }) => installationOf(folder));
  const sides = { base: base && programOf(base.site!), head: programOf(head.site!) };
  return {
    differences,
    doubt: whySameProgram(
      checkouts,
      sides,
      installed.map((folder) => realpathSync(folder)),
    ),
  };
}

async function ingredientsOf({ station, site, run }: Running): Promise<Ingredients[] | undefined> {
  const { manifest, home } = run.options.loaded;
  const running = await station.ingredients();
  return site === undefined ? chartIngredients(manifest.kubernetes!, home, running!) : running;
}

function programOf({ cluster: { nodes, plan }, run, scratch }: Site): Program | undefined {
  if (plan === undefined) return undefined;
  const { manifest, home } = run.options.loaded;
  const { url, pid, group } = nodes[0]!;
  const start = groupsOf(manifest).find(({ name }) => name === group)!.start!(plan.nodes[0]!, plan);
  return identifyProgram(start, servingChain(Number(new URL(url).port), pid!), home, realpathSync(scratch));
}

function changedPrograms(base: Running, head: Running): string[] {
  const [before = [], after = []] = [base, head].map(({ run }) => run.journal.record.programs);
  const only = (some: typeof before, others: typeof before) =>
    some
      .filter(({ folder }) => !others.some((other) => other.folder === folder))
      .map(({ name, version }) => [name, version ?? []].flat().join(' '));
  const [dropped, added] = [only(before, after), only(after, before)];
  return added.length === 0 ? [] : [`programs: ${dropped.join(', ') || 'none'} → ${added.join(', ')}`];
}

function compareValues(base: Running, head: Running, { systems }: GateContext): Inspection {
  const { manifest, scenario } = head.run.options.loaded;
  const { parameters = {} } = base.run.options.loaded.scenario;
  if (head.site === undefined)
    return { doubt: 'both sides have the same objects and images: check the names of the values' };
  const { cluster } = head.site;
  const affected = cluster.all.filter(({ upgrades }) => upgrades?.isAffectedBy(parameters));
  if (cluster.plan !== undefined && affected.length > 0)
    return { differences: [`${listText(affected.map(({ label }) => label))}: a different command or different files`] };
  const names = Object.keys(changedParameters({ name: manifest.name, parameters }, scenario.parameters));
  const text = `both values of ${listText(names)} start the same programs in the same way`;
  // What a driver or a set-up does with a value cannot be seen. The manifest must at least name it again after its default.
  const code = codeOf(systems.fileOf(manifest.name));
  const phrases = code.texts.filter((text) => !code.names.includes(text));
  const words = [...code.names, ...phrases.flatMap((text) => text.split(/[^\w-]+/))];
  const isRead = names.some((name) => words.indexOf(name) < words.lastIndexOf(name));
  if (isRead && (manifest.connect ?? manifest.setUp) !== undefined)
    return { note: `${text}, so only the driver or the set-up can differ` };
  return { doubt: `${text}: use it in \`start\`, \`programs\` or \`compose.images\`` };
}
