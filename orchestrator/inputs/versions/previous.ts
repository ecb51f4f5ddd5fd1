/** Reads the version of a Compose project from which a deployment starts. */

import { existsSync, mkdtempSync, readdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { globSync } from 'tinyglobby';
import type { SystemManifest } from '../../../api/system.ts';
import { byName } from '../../../basics/by_name.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { orUndefined, realPath } from '../../../basics/or_undefined.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { identify } from '../../programs/process/process_tree.ts';
import { type Layout, readLayout } from '../compose/layout.ts';
import { isJob } from '../compose/members.ts';
import type { ComposeProject, GivenFile, Service } from '../compose/project.ts';
import { readProject } from '../compose/reading.ts';
import { hasBackingName, isBacking, isProxy, runsBacking, runsProxy } from '../compose/roles.ts';
import { replicasOf, whyLeftOut } from '../compose/services.ts';
import { learnComposeProject } from '../secrets/compose.ts';
import { isBelow } from '../system_files.ts';
import { checkOut } from './checkout.ts';
import { isCode } from './code.ts';
import { composeFiles, ignoredSettings, lend, linkSiblings } from './loans.ts';
import { Repository, type Version } from './repository.ts';

/** Matches the files of the usual migration tools. */
const MIGRATION = /\.sql$|(^|\/)(migrat\w+|alembic|changelogs?|flyway|liquibase)\/(?!.*(__init__|\.json$|\.toml$))/i;

/** A temporary checkout has this name, followed by the pid of its command. */
const CHECKOUT = 'gameday-previous-';

export interface Previous {
  /** Such as `main (1a2b3c4)`, or the image. */
  readonly name: string;
  /**
   * It starts all services of the present layout, in their old form if they have one, and those that only the old ones need. Its
   * paths lead into the checkout only where files have changed, so both versions share all other folders, such as uploads.
   */
  readonly layout: Layout;
  /** The services that only the present version has. */
  readonly added: readonly string[];
  /** The names of the migration files that are new or changed. */
  readonly migrations: readonly string[];
}

interface Present {
  readonly layout: Layout;
  readonly manifest: SystemManifest;
  readonly home: string;
  readonly signal: AbortSignal;
}

/** Whether a deployment replaces the service, or runs it as a job. Databases, brokers and proxies keep running. */
export function isDeployed(name: string, layout: Layout): boolean {
  const service = layout.project.services[name]!;
  if (isJob(name, layout)) return true;
  if (isBacking(service)) return false;
  if (service.build === undefined) return !hasBackingName(name) && !isProxy(name, service);
  // A team's own code may be called `api-gateway` or `cache-warmer`.
  return !runsBacking(service) && !(isProxy(name, service) && runsProxy(service));
}

/** Whether a service is written differently in the two versions, or uses files that differ. */
export function differs(name: string, { layout, added }: Previous, present: Layout): boolean {
  const whole = ({ project }: Layout) => {
    const service = project.services[name]!;
    const given = (['configs', 'secrets'] as const).map((kind) =>
      service[kind]?.map(({ source }) => project[kind]?.[source]),
    );
    return JSON.parse(JSON.stringify({ ...service, depends_on: undefined, given }));
  };
  return added.includes(name) || !isDeepStrictEqual(whole(layout), whole(present));
}

/**
 * Returns the commit from which to deploy if nobody has named one: where the branch left the main branch, or else the commit before
 * the last. The first of these counts in which the services differ from the working tree.
 */
export async function defaultDeployment(
  manifest: SystemManifest,
  home: string,
  signal: AbortSignal,
): Promise<{ readonly from: string } | { readonly reason: string }> {
  const { compose, groups } = manifest;
  if (compose === undefined) return { reason: 'only the services of a Compose project can be deployed' };
  const repository = await Repository.of(home).catch(() => undefined);
  if (repository === undefined) return { reason: 'the project is not in a git repository' };
  const layout = await readLayout({ compose: { ...compose, prometheus: undefined }, groups }, home);
  const branchPoints = await Promise.all((await repository.mainTips()).map((tip) => repository.commonCommit(tip)));
  const versions = await Promise.all([...branchPoints, 'HEAD', 'HEAD~'].map((ref) => ref && repository.version(ref)));
  const commits = new Set(versions.flatMap((version) => (version ? version.commit!.slice(0, 12) : [])));
  let reason = 'the services are the same as on the main branch and in the commit before';
  for (const from of commits) {
    const folder = mkdtempSync(join(tmpdir(), `${CHECKOUT}${process.pid}-`));
    try {
      const previous = await previousOfRef(from, { layout, manifest, home, signal }, folder);
      if (layout.started.some((name) => isDeployed(name, layout) && differs(name, previous, layout))) return { from };
    } catch (error) {
      // The second code is git's, which may lack a filter or the files of a partial clone.
      if (!hasCode(error, 'USAGE', 'GATE_FAILED')) throw error;
      reason = error.message;
    } finally {
      tidyAway(folder);
    }
  }
  return { reason: commits.size === 0 ? 'the repository has no commit' : reason };
}

/** Removes the checkouts of commands that were killed. They have copies of the user's settings. */
export function removeLeftCheckouts(): void {
  for (const name of orUndefined(() => readdirSync(tmpdir())) ?? []) {
    const pid = new RegExp(`^${CHECKOUT}(\\d+)-\\w{6}$`).exec(name)?.[1];
    if (pid !== undefined && identify(Number(pid)) === undefined) tidyAway(join(tmpdir(), name));
  }
}

/**
 * @param folder takes the checkout
 * @throws USAGE
 */
export async function previousOfRef(ref: string, present: Present, folder: string): Promise<Previous> {
  const repository = await Repository.of(present.home);
  const version = await repository.version(ref);
  if (version === undefined) throw mistake(`\`from: ${ref}\` is not a commit`, 'in a shallow clone, fetch it first');
  const { root } = repository;
  const paths = await repository.changedSince(version);
  const changed = paths.filter((path) => !path.endsWith('.md')).map((path) => join(root, path));
  // The checkout has the repository's whole path. So the project keeps its name, and no `..` leads out of the folder.
  const tree = join(folder, root);
  const written = await readCheckout(repository, version, folder, present);
  const isChanged = (path: string) =>
    changed.some((file) => isBelow(realPath(path), file) || isBelow(file, realPath(path)));
  const old = withPaths(written, (path, ...others) =>
    isBelow(root, realPath(path)) && [path, ...others].some(isChanged)
      ? join(tree, relative(root, realPath(path)))
      : path,
  );
  const used = Object.values(present.layout.project.services).flatMap((service) => [
    ...(service.build?.context ? [service.build.context] : []),
    ...Object.values(service.build?.additional_contexts ?? {}),
    ...bindSources(service),
  ]);
  const migrations = changed.filter(
    (file) =>
      MIGRATION.test(relative(root, file)) && existsSync(file) && used.some((path) => isBelow(realPath(path), file)),
  );
  return {
    name: version.name,
    ...withOldServices(old, present.layout),
    migrations: [...new Set(migrations.map(migrationName))],
  };
}

/** Gives the image to the service, and to all that are built like it, such as its migration job. Throws USAGE. */
export function previousOfImage(image: string, target: string, layout: Layout): Previous {
  const { services } = layout.project;
  const own = services[target]!;
  const isAlike = ({ build, image: other }: Service) =>
    (build !== undefined && isDeepStrictEqual(build, own.build)) || (other !== undefined && other === own.image);
  const alike = layout.started.filter((name) => isAlike(services[name]!));
  for (const name of alike) {
    const mounted = bindSources(services[name]!).find(holdsCode);
    if (mounted !== undefined)
      throw mistake(`${name} mounts ${mounted}, so ${image} would run the new code`, 'use `from` with a git ref');
  }
  const old = alike.map((name): [string, Service] => [name, { ...services[name], image, build: undefined }]);
  const project = { ...layout.project, services: byName({ ...services, ...Object.fromEntries(old) }) };
  return { name: image, layout: { ...layout, project }, added: [], migrations: [] };
}

/** Returns the project of the checkout, with the paths that it has in the working tree. */
async function readCheckout(repository: Repository, version: Version, folder: string, present: Present) {
  const { manifest, layout, signal } = present;
  const { root, prefix } = repository;
  const tree = join(folder, root);
  const [missing] = await checkOut(root, version, tree, signal);
  if (missing !== undefined)
    throw mistake(`the submodule ${relative(tree, missing.folder)} of ${version.name} is missing: ${missing.reason}`);
  const ofCompose = { ...manifest, start: undefined };
  linkSiblings(repository, ofCompose, tree, folder);
  lend(await ignoredSettings(repository, ofCompose), root, tree);
  const [main, ...overrides] = composeFiles(ofCompose, join(tree, prefix));
  if (main === undefined) throw mistake('a deployment needs `compose` in the manifest');
  if (!existsSync(main)) throw mistake(`${version.name} has no ${relative(tree, main)}`, 'deploy from a later commit');
  // A second file, such as one for the tests, may be newer than that commit.
  const later = overrides.filter((file) => isBelow(tree, file)).map((file) => relative(tree, file));
  lend(later, root, tree);
  const files = [main, ...overrides];
  const project = await readProject(files).catch((error: unknown) => {
    throw mistake(`in ${version.name}: ${messageOf(error).replaceAll(`${tree}/`, '')}`);
  });
  learnComposeProject(project, files);
  const lacking = layout.nodes.find(({ service }) => !Object.hasOwn(project.services, service));
  if (lacking !== undefined)
    throw mistake(`${version.name} has no service ${lacking.service}`, 'deploy from a later commit');
  const quoted = JSON.stringify(resolve(folder)).slice(1, -1);
  const moved = JSON.stringify(project).replaceAll(`${quoted}/`, '/').replaceAll(quoted, '/');
  return JSON.parse(moved) as ComposeProject;
}

/** @param place gets a path, and the files that must come from the same version */
function withPaths(project: ComposeProject, place: (path: string, ...others: string[]) => string): ComposeProject {
  const each = <Value>(all: Readonly<Record<string, Value>> = {}, change: (value: Value) => Value) =>
    byName(Object.fromEntries(Object.entries(all).map(([name, value]) => [name, change(value)])));
  const placeFile = (given: GivenFile) => (given.file ? { ...given, file: place(given.file) } : given);
  // The others are URLs, images and services.
  const placeContext = (context: string, ...others: string[]) =>
    context.startsWith('/') ? place(context, ...others) : context;
  const services = each(project.services, ({ build, volumes, ...service }) => ({
    ...service,
    build: build && {
      ...build,
      context: build.context && placeContext(build.context, resolve(build.context, build.dockerfile ?? 'Dockerfile')),
      additional_contexts:
        build.additional_contexts && each(build.additional_contexts, (context) => placeContext(context)),
    },
    volumes: volumes?.map((mount) => (mount.type === 'bind' ? { ...mount, source: place(mount.source!) } : mount)),
  }));
  return { ...project, services, configs: each(project.configs, placeFile), secrets: each(project.secrets, placeFile) };
}

/** The replicas, ports and networks are the present ones, since the run has one place for each member. */
function withOldServices(old: ComposeProject, layout: Layout): Pick<Previous, 'layout' | 'added'> {
  const { project } = layout;
  const added = layout.started.filter((name) => !(name in old.services));
  const services = byName({ ...old.services, ...project.services });
  const started = new Set(layout.started);
  const canStart = (name: string) => !layout.replaced?.has(name) && whyLeftOut(name, old.services[name]!) === undefined;
  for (const [name, service] of Object.entries(old.services)) {
    if (!(name in project.services)) {
      if (!service.profiles?.length && canStart(name)) started.add(name);
    } else if (started.has(name)) {
      const now = project.services[name]!;
      const { networks, network_mode, ports, profiles, scale, deploy } = now;
      services[name] = { ...service, networks, network_mode, ports, profiles, scale, deploy };
    } else if (replicasOf(service) === 0) services[name] = service;
  }
  const merged = <Key extends 'networks' | 'volumes'>(key: Key) => byName({ ...old[key], ...project[key] });
  const given = (key: 'configs' | 'secrets') => byName({ ...project[key], ...old[key] });
  const sections = {
    networks: merged('networks'),
    volumes: merged('volumes'),
    configs: given('configs'),
    secrets: given('secrets'),
  };
  return { layout: { ...layout, project: { ...project, ...sections, services }, started: [...started] }, added };
}

function bindSources({ volumes = [] }: Service): string[] {
  return volumes.flatMap(({ type, source }) => (type === 'bind' ? source! : []));
}

function holdsCode(path: string): boolean {
  if (!orUndefined(() => statSync(path))?.isDirectory()) return isCode(path);
  return globSync('**', { cwd: path, ignore: '**/node_modules', followSymbolicLinks: false }).some(isCode);
}

/** Prisma and Diesel name the folder of a migration, and not its file. */
function migrationName(file: string): string {
  return /^(migration|up|down)\.sql$/.test(basename(file)) ? basename(join(file, '..')) : basename(file);
}

function mistake(message: string, hint?: string): GamedayError {
  return new GamedayError('USAGE', message, { hint });
}
