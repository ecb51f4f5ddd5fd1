/** Redirects the exporters of all services of a copy to the run, and says what that changes. */

import { chmodSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listText } from '../../../../basics/list_text.ts';
import type { RunContext } from '../../../context/run_context.ts';
import { isCollector, variablesOf } from '../../../inputs/compose/collectors.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import { containersOf } from '../../../inputs/compose/members.ts';
import { isBacking } from '../../../inputs/compose/roles.ts';
import { featuresAtHome, isAgent, mayPush } from '../../../inputs/compose/telemetry.ts';
import { exportsMetrics, intervalAtHomeMs, type Variables } from '../../../inputs/telemetry/variables.ts';
import { docker } from '../../../programs/docker.ts';
import { copiesIn } from '../mounts/own_mounts.ts';
import { serviceOfReplica } from '../own_copy.ts';
import type { RunningCopy } from '../running_copy.ts';
import { lostAtHome } from './lost_at_home.ts';
import { changesOf, redirectService } from './redirected_service.ts';
import { storeAtHome, waysOf } from './ways.ts';

/**
 * Call it when the images are built, and before a container is created.
 * @param folder takes the changed files, and is removed with the copy
 * @returns for each service that may push, the interval that it has at home, and what each run on the copy records
 */
export async function redirectPushes(layout: Layout, copy: RunningCopy, folder: string, run: RunContext) {
  const { project, started, replaced = [] } = layout;
  const ofImages = await imageVariables(copy, started);
  const all = started.map((name) => ({ name, ...redirectService(layout, name, ofImages.get(name)) }));
  for (const { name, warnings } of all)
    for (const warning of warnings) run.options.emit({ type: 'warning', message: `${name} ${warning}` });
  const ways = waysOf(layout, ofImages);
  const losses = lostAtHome(layout, ways, ofImages);
  const { ofAgents = [] } = layout.scrapeSources;
  const atHome = {
    lostAtHome: losses.length > 0 ? losses : undefined,
    store: storeAtHome(layout, ways),
    agentScrapes: ofAgents.length > 0 ? ofAgents : undefined,
    promqlFeatures: featuresAtHome(project),
  };
  if (!mayPush(layout) && all.every(({ notes }) => notes.length === 0)) return { intervalsMs: [], atHome };
  const say = (text: string) => run.options.emit({ type: 'backend', label: 'compose', text });
  for (const [name, reason] of replaced)
    say(`${name} is not started, since ${reason}; the run receives its pushes instead`);
  for (const note of new Set(all.flatMap(({ notes }) => notes))) {
    const names = all.filter(({ notes }) => notes.includes(note)).map(({ name }) => name);
    say(`${names.length > 1 ? 'each of ' : ''}${listText(names)} ${note}`);
  }
  const write = (name: string, text: string) => writeOverlay(folder, name, text);
  const environments: Variables[] = [];
  for (const redirected of all) {
    const service = project.services[redirected.name]!;
    const isSdk = !isCollector(service, project);
    if (isSdk && isBacking(service) && redirected.notes.length === 0) continue;
    const environment = { ...ofImages.get(redirected.name), ...variablesOf(service) };
    if (isSdk && !isAgent(service)) environments.push(environment);
    for (const container of containersOf(layout).members.filter((each) => each.service === redirected.name))
      copy.change(serviceOfReplica(container), (own) => changesOf(own, redirected, write));
  }
  // If nothing shows where the pushes come from, any service may push.
  const isShown = environments.some(exportsMetrics) || ofAgents.length > 0;
  return { intervalsMs: environments.filter((each) => !isShown || exportsMetrics(each)).map(intervalAtHomeMs), atHome };
}

/** An image may name a vendor in `ENV`. One that cannot be pulled is reported by the start. */
async function imageVariables(copy: RunningCopy, names: readonly string[]): Promise<Map<string, Variables>> {
  const { services } = copy.project;
  const found = new Map<string, Variables>();
  const inspect = async (among: readonly string[]) => {
    const images = among.map((name) => services[name]!.image!);
    const lines = (await docker(['image', 'inspect', '--format', '{{json .Config.Env}}', ...images])).split('\n');
    for (const [place, name] of among.entries()) {
      const entries = (JSON.parse(lines[place]!) as string[] | null) ?? [];
      found.set(name, Object.fromEntries(entries.map((entry) => entry.split(/=(.*)/s))));
    }
  };
  const inspectEach = (among: readonly string[]) => Promise.allSettled(among.map((name) => inspect([name])));
  await inspect(names).catch(() => inspectEach(names));
  const missing = names.filter((name) => !found.has(name) && services[name]!.pull_policy !== 'never');
  if (missing.length > 0) await copy.compose('pull', '--ignore-pull-failures', ...missing);
  await inspectEach(missing);
  return found;
}

/** Any user of the container may read the file. Its folder keeps the other users of this machine out. */
function writeOverlay(folder: string, name: string, text: string): string {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  mkdirSync(copiesIn(folder), { recursive: true });
  const path = join(mkdtempSync(join(copiesIn(folder), 'redirected-')), name);
  writeFileSync(path, text);
  chmodSync(path, 0o666);
  return path;
}
