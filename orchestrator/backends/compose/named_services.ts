/** Nodes that are the services which the manifest's `compose` names, or which labels mark. They run in the run's own copy of the project. */

import { dirname, relative, resolve } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { listText } from '../../../basics/list_text.ts';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { noteBlocked } from '../../context/blocked.ts';
import type { RunContext } from '../../context/run_context.ts';
import { dependenciesOf } from '../../inputs/compose/dependencies.ts';
import { isSameReplica, type ReplicaPort } from '../../inputs/compose/hosts.ts';
import { LABELLED_FILE, readLabelledLayout } from '../../inputs/compose/labels.ts';
import { groupOfService, type Layout, readLayout, replicaPorts } from '../../inputs/compose/layout.ts';
import { containersOf } from '../../inputs/compose/members.ts';
import type { WithProject } from '../../inputs/compose/project.ts';
import { healthRequest } from '../../inputs/compose/services.ts';
import { systemTools } from '../../inputs/manifest/systems.ts';
import { serviceTargets } from '../../inputs/scenario/check_services.ts';
import { readStandIns } from '../../inputs/stand_ins.ts';
import type { Front } from '../../members/front.ts';
import { ensureSecret, storedSecret } from '../../members/stored_secret.ts';
import type { Cluster, ClusterOptions } from '../../members/types.ts';
import { serviceTarget, type WithContainers } from '../../model/containers.ts';
import type { WithDependencies } from '../../model/dependencies.ts';
import type { RunRecord } from '../../model/record.ts';
import { standInNames } from '../../model/stand_ins.ts';
import { reservePorts } from '../../programs/process/ports.ts';
import type { Authority } from '../../programs/stand_ins/authority.ts';
import type { ClusterDriver } from '../../run/index.ts';
import { Addresses, ownPublications, portsToPublish } from './addresses.ts';
import { withBaseImages } from './base_images.ts';
import { containerCluster, labelledCluster } from './container_cluster.ts';
import { containerCommands } from './container_commands.ts';
import { ContainerRelays } from './container_relays.ts';
import { CopyLifetime } from './copy_lifetime.ts';
import { type CopyPlace, claimCopy, placeInCache } from './copy_place.ts';
import { Deployment } from './deployment.ts';
import { assertLocalDocker } from './engine.ts';
import { callsOf, planFront, readScript } from './front.ts';
import { Gateway } from './gateway/gateway.ts';
import { assertOutside, authorityFor, faultsOf, openStandIns, type StandIns } from './gateway/stand_ins.ts';
import { obtainImages, useFirstImages } from './images.ts';
import { ingredientsOf } from './ingredients.ts';
import { copySources } from './mounts/host_copies.ts';
import { isMounted, OwnMounts } from './mounts/own_mounts.ts';
import { withMoves } from './moves.ts';
import { type OwnCopy, ownCopy, type Publication, serviceOfReplica } from './own_copy.ts';
import { OwnNetworks } from './own_networks.ts';
import { redirectPushes } from './pushes/redirect.ts';
import { assertBuildsStayApart } from './reach/builds.ts';
import { privilegeWarnings } from './reach/privileges.ts';
import { runningContainers, withRunningPorts } from './reach/running_original.ts';
import { expectationsOf, mustRun, type Needed, succeeds, untilContainersReady } from './readiness.ts';
import { followContainers } from './received_bytes.ts';
import { dockerTime, RunningCopy } from './running_copy.ts';
import { answersAnywhere, withScrapedContainers } from './scraped_containers.ts';
import { type Script, scriptVariables } from './script_address.ts';
import { withSecret } from './secret.ts';
import { fillsVolumes, useSmallVolumes } from './small_volumes.ts';
import { trustStandIns } from './trust/copy_trust.ts';

/** Images start their databases and run their migrations, and a health check may first run after 30 s. */
const READY_SECONDS = 120;
const EVENTS_LOST = '`docker events` exited during the run, so a container may have stopped unnoticed: run again';

/** What stays the same for all runs on one copy. */
interface Started {
  readonly layout: Layout;
  /** The layout with the ports that the running original has published. */
  readonly exposed: Layout;
  readonly script: Script | undefined;
  readonly publications: readonly Publication[];
  readonly projectDirectory: string;
  readonly place: CopyPlace;
  readonly gateway: Gateway;
  readonly lifetime: CopyLifetime;
  /** It signs for the stand-ins, if there are any. */
  readonly authority: Authority | undefined;
  /** For each service that may push, the interval that it has at home. */
  readonly intervalsMs: readonly number[];
  /** What the project says of the team's own monitoring. */
  readonly atHome: Partial<RunRecord>;
}

/** Returns the manifest against which scenarios are checked. Throws USAGE or MANIFEST_INVALID. */
export async function withContainers(
  manifest: SystemManifest,
  home: string,
): Promise<WithContainers & WithDependencies & WithProject> {
  const layout = await layoutFor(manifest, home);
  assertOutside(standInNames(manifest), layout);
  await readStandIns(manifest, home);
  const { start: _, elsewhere: __, ...rest } = manifest;
  return {
    ...rest,
    ...(manifest.groups && !layout.labelled && { groups: withReplicas(manifest.groups, layout) }),
    containers: { ...containersOf(layout), immovable: orUndefined(() => new OwnNetworks(layout).immovable()) },
    dependencies:
      manifest.compose &&
      ((completed) => ({
        ...dependenciesOf(layout),
        targetOf: (name) => serviceTargets(completed).find((target) => target === serviceTarget(name, completed)),
      })),
    composeProject: () => layout.project,
    readyWithinSeconds: manifest.readyWithinSeconds ?? READY_SECONDS,
    environment: { ...(layout.labelled ? {} : scriptVariables(layout)), ...manifest.environment },
  };
}

/** @throws COMPOSE if Docker cannot be used */
export async function copyDriver(manifest: SystemManifest, home: string): Promise<ClusterDriver> {
  await assertLocalDocker();
  const layout = await layoutFor(manifest, home);
  const projectDirectory = dirname(resolve(home, [manifest.compose?.file ?? LABELLED_FILE].flat()[0]!));
  const start: ClusterDriver['start'] = async (options, run) => {
    // A deployment starts from the old version.
    if (run.options.loaded.scenario.faults.some(({ kind }) => kind === 'deploy')) await run.options.stack?.remove();
    const left = run.options.stack?.take() as CopyLifetime | undefined;
    if (left?.relays.fits(run) && !fillsVolumes(run)) return left.serveAgain!(options, run);
    await left?.remove();
    return startCopy(layout, projectDirectory, options, run);
  };
  return { tools: systemTools(manifest), start };
}

/** The Compose file says how many members a group has. */
function withReplicas(groups: NonNullable<SystemManifest['groups']>, { nodes, servers }: Layout): typeof groups {
  const sized = Object.entries(groups).map(([name, group]) => {
    const count = [...nodes, ...servers].filter(({ service }) => groupOfService(service, groups) === name).length;
    return [name, { ...group, sidecars: undefined, nodes: { default: count, min: count, max: count } }];
  });
  return Object.fromEntries(sized);
}

function layoutFor(manifest: SystemManifest, home: string): Promise<Layout> {
  const { compose, groups } = manifest;
  // Without a team's jobs, groups are scraped as on any backend.
  const metrics = groups && compose?.prometheus === undefined ? undefined : manifest.metrics;
  return compose === undefined ? readLabelledLayout(manifest, home) : readLayout({ compose, metrics, groups }, home);
}

async function startCopy(
  layout: Layout,
  projectDirectory: string,
  options: ClusterOptions,
  run: RunContext,
): Promise<Cluster> {
  const say = (text: string) => run.options.emit({ type: 'backend', label: 'compose', text });
  const { signal } = options;
  const { originalHome = options.home } = run.options;
  const running = await runningContainers(layout, resolve(originalHome, relative(options.home, projectDirectory)));
  const exposed = withRunningPorts(layout, running);
  // A project with labels keeps its published ports, and its load goes to those of the nodes.
  const script = layout.labelled ? undefined : await readScript(exposed, run);
  const called = script && callsOf(exposed, script).map(({ place }) => place);
  const ofGroups = Object.entries(options.manifest.groups ?? {}).flatMap(([service, { ports }]) =>
    ports.slice(1).map(({ first }) => ({ service, port: first })),
  );
  const wanted = called ? portsToPublish(exposed, [...called, ...ofGroups]) : [];
  const reservation = await reservePorts(wanted.length);
  const publications = layout.labelled
    ? ownPublications(layout)
    : wanted.map((each, index) => ({ ...each, published: reservation.ports[index]! }));
  const place = claimCopy(run.journal.directory.path);
  const gateway = new Gateway(place, exposed, publications);
  const lifetime = new CopyLifetime(place, gateway, new ContainerRelays(place.name, layout, run), run);
  let copy: RunningCopy | undefined;
  try {
    const deployment = await Deployment.of(layout, place, options, run);
    const mounting = deployment?.bothLayouts ?? layout;
    const filesPlace = isMounted(mounting, place.folder) ? placeInCache(place) : place;
    const mounts = new OwnMounts(mounting, filesPlace.folder, options.manifest.allow);
    const plain = ownCopy({ name: place.name, layout, names: gateway.names, mounts });
    const { copy: buildable, bases } = withBaseImages(plain, layout, place.folder);
    const project = withSecret(buildable, options.dataDirectory);
    copy = new RunningCopy(project, place, { ...options, projectDirectory, onEventsLost: () => noteEventsLost(run) });
    const built = Object.keys(project.services).filter((name) => project.services[name]!.build !== undefined);
    assertBuildsStayApart(mounting, running);
    await gateway.start(run, () => reservation.release(), signal);
    if (built.length > 0)
      await obtainImages(place, run.options.builds, async () => {
        say(`building ${listText(built)}`);
        for (const base of bases) await copy!.compose('build', base);
        await copy!.compose('build');
      });
    await useFirstImages(copy, layout, options);
    const pushes = await redirectPushes(exposed, copy, filesPlace.folder, run);
    for (const message of privilegeWarnings(mounting)) run.options.emit({ type: 'warning', message });
    for (const { service, path } of mounts.hidden) noteBlocked(run, { by: service, host: path });
    await deployment?.prepare(copy, project, { names: gateway.names, mounts }, say);
    say(`starting ${listText(layout.started)} as the project ${place.name}`);
    for (const folder of await copySources(mounts, filesPlace, signal)) say(`the copy of ${folder} starts empty`);
    await copy.compose('create', '--no-build');
    await useSmallVolumes(copy, place, run);
    const names = standInNames(options.manifest);
    const authority = await authorityFor(names);
    if (authority !== undefined) {
      say(`stand-ins answer for ${listText(names)}`);
      await trustStandIns(layout, copy, { names, authority: authority.certificate, folder: filesPlace.folder, signal });
    }
    const standIns = await openStandIns(run, authority);
    gateway.serve(run, options.otlpEndpoint, standIns);
    await gateway.join(copy.project, run, signal);
    await lifetime.relays.startCopy(copy);
    const secret = storedSecret(options.dataDirectory);
    const started = {
      layout,
      exposed,
      script,
      publications,
      projectDirectory,
      place,
      gateway,
      lifetime,
      ...pushes,
      authority,
    };
    lifetime.serveAgain = (...next) => serveAgain(started, copy!.project, secret, ...next);
    return await serve(started, copy, standIns, place.folder, options, run);
  } catch (error) {
    await reservation.release();
    await lifetime.endRun(run, copy, place.folder, false);
    throw error;
  }
}

/** Gives a run the containers that an earlier one has left. It gets only the logs and the events from now on. */
async function serveAgain(
  started: Started,
  project: OwnCopy,
  secret: string | undefined,
  options: ClusterOptions,
  run: RunContext,
): Promise<Cluster> {
  const { place, projectDirectory, gateway, lifetime } = started;
  let { folder } = place;
  let copy: RunningCopy | undefined;
  try {
    run.options.emit({
      type: 'backend',
      label: 'compose',
      text: `keeping the containers of the project ${place.name}`,
    });
    folder = claimCopy(run.journal.directory.path, place.name).folder;
    ensureSecret(options.dataDirectory, secret);
    const standIns = await openStandIns(run, started.authority);
    gateway.serve(run, options.otlpEndpoint, standIns);
    const own = { projectDirectory, onEventsLost: () => noteEventsLost(run), since: await dockerTime() };
    copy = new RunningCopy(project, place, { ...options, ...own });
    return await serve(started, copy, standIns, folder, options, run);
  } catch (error) {
    await lifetime.endRun(run, copy, folder, false);
    throw error;
  }
}

/** Makes the run's cluster of a copy that has started. @param folder the run's own folder for the copy */
async function serve(
  { layout, exposed, script, publications, place, lifetime, intervalsMs, atHome }: Started,
  copy: RunningCopy,
  standIns: StandIns,
  folder: string,
  options: ClusterOptions,
  run: RunContext,
): Promise<Cluster> {
  for (const command of await containerCommands(copy.project)) options.registry.commands.add(command);
  for (const intervalMs of intervalsMs) options.onShortened?.(intervalMs);
  run.journal.update(atHome);
  const front = script && (await openFront(exposed, script, publications, copy, run));
  const cluster = layout.labelled
    ? await labelledCluster(layout, copy, options, run)
    : await readyCluster(layout, copy, new Addresses(layout, publications), options, run);
  const scraped = await withScrapedContainers(cluster, layout, publications, folder);
  const movable = await withMoves(scraped, place.name, run, options.signal);
  const ingredients = () => ingredientsOf(layout, copy);
  const stop = (graceMs: number) =>
    movable.stop(graceMs).finally(() => lifetime.endRun(run, copy, folder, !fillsVolumes(run)));
  return lifetime.relays.addTo({ ...movable, ...faultsOf(standIns), front, ingredients, stop });
}

function noteEventsLost({ journal }: RunContext): void {
  journal.update({ inconclusive: [...journal.record.inconclusive, EVENTS_LOST] });
}

async function readyCluster(
  layout: Layout,
  copy: RunningCopy,
  addresses: Addresses,
  options: ClusterOptions,
  run: RunContext,
): Promise<Cluster> {
  const { manifest } = options;
  // In a file with labels, services are not named after groups.
  const groups = layout.labelled ? undefined : manifest.groups;
  const targets = layout.nodes.map((place) => addresses.targetOf(place, groups));
  const backing = layout.servers.map((place) => addresses.targetOf(place, groups));
  // With `connect`, the bridge says when a node is ready.
  const probed = manifest.connect === undefined ? layout.nodes : [];
  const ofNodes = probed.map((node) =>
    neededAt(node, layout, addresses, (groups?.[node.service] ?? manifest).paths?.ready),
  );
  const isNode = (place: ReplicaPort) => targets.some(({ url }) => url === `http://${addresses.of(place)}`);
  const proxies = replicaPorts(layout.project, layout.entry).filter((place) => !isNode(place));
  const needed = [...ofNodes, ...proxies.map((place) => neededAt(place, layout, addresses))];
  options.onReady(0, targets.length);
  const states = await untilContainersReady(
    copy,
    [...needed, ...layout.servers.map(mustRun)],
    options,
    expectationsOf(layout, run.options.loaded),
  );
  const unhealthy = states.filter(({ health }) => health === 'unhealthy').map(({ service }) => service);
  for (const service of new Set(unhealthy))
    run.options.emit({ type: 'warning', message: `the health check of ${service} fails` });
  record(run, layout);
  const cluster = await containerCluster({ layout, copy, targets, backing, needed }, options, run);
  return groups ? cluster : { ...cluster, scrapeTargets: addresses.scrapeTargets(manifest.metrics) };
}

/**
 * Probes the manifest's path, or else the health check's URL, or else the metrics, which a node that pushes does not have.
 * The node may count other requests as errors.
 */
function neededAt(place: ReplicaPort, layout: Layout, addresses: Addresses, path?: string): Needed {
  const { project, scrapes, scrapeSources } = layout;
  const health = healthRequest(project.services[place.service]!);
  const open = scrapeSources.file === undefined ? scrapes.find((each) => isSameReplica(each, place)) : undefined;
  const request = path === undefined ? (health ?? open) : { port: place.port, path };
  const probe =
    request === undefined
      ? answersAnywhere(place, layout, addresses)
      : succeeds(
          `http://${addresses.of({ ...place, port: request.port })}${request.path}`,
          request === health ? health.host : undefined,
          request === open,
        );
  return { service: serviceOfReplica(place), probe, isHealthCheck: health !== undefined && request === health };
}

/** Notes what the judge and the report need to know of the containers. */
function record({ journal }: RunContext, { nodes, scrapes }: Layout): void {
  journal.update({
    jobs: scrapes.length === 0 ? undefined : [...new Set(scrapes.flatMap(({ labels }) => labels.job ?? []))],
    backendFacts: [['Containers', nodes.map((node, index) => `node ${index}: ${serviceOfReplica(node)}`).join(', ')]],
  });
}

/** Records the routes of the script into the running copy, and starts to watch what arrives behind a proxy. */
async function openFront(
  layout: Layout,
  script: Script,
  publications: readonly Publication[],
  copy: Pick<RunningCopy, 'states' | 'containerOf'>,
  { journal }: RunContext,
): Promise<Front> {
  const { front, routes } = planFront(layout, script, publications);
  journal.update({ routes });
  await copy.states();
  const proxies = layout.nodes.filter(({ service }) => !routes.tested.includes(service));
  const places = [layout.entry, ...proxies, ...callsOf(layout, script).map(({ place }) => place)];
  const called = places.map(({ service }) => service).filter((service) => layout.started.includes(service));
  return {
    ...front,
    reception: await followContainers(layout, called, routes.tested, (name) => copy.containerOf(name).id),
  };
}
