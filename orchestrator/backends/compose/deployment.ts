/** Starts a copy in the version from which a scenario deploys, and moves its containers to the working tree when the fault asks. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { byName } from '../../../basics/by_name.ts';
import { listText } from '../../../basics/list_text.ts';
import { messageOf } from '../../../basics/message_of.ts';
import type { RunContext } from '../../context/run_context.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { containersOf, isJob } from '../../inputs/compose/members.ts';
import type { Service } from '../../inputs/compose/project.ts';
import { isFields } from '../../inputs/compose/yaml_file.ts';
import { differs, isDeployed, type Previous, previousOfImage, previousOfRef } from '../../inputs/versions/previous.ts';
import type { MemberDeployment } from '../../members/running_version.ts';
import type { ClusterOptions } from '../../members/types.ts';
import type { ContainerName } from '../../model/containers.ts';
import { GamedayError } from '../../model/error.ts';
import { docker } from '../../programs/docker.ts';
import { withBaseImages } from './base_images.ts';
import { type CopyPlace, placeInCache } from './copy_place.ts';
import { imageContentOf } from './ingredients.ts';
import { type CopyOptions, type OwnCopy, ownCopy, serviceOfReplica, withServiceOf } from './own_copy.ts';
import { logTail, type RunningCopy } from './running_copy.ts';
import { withSecret } from './secret.ts';

/** Matches the jobs that fill a new database. A deployment does not run them again. */
const SEEDS = /seed|fixtures/i;
const JOB_LOG_LINES = 1000;
const NO_IGNORED_FILES = 'a checkout lacks the files that git ignores: if the build needs them, use `from_image`';

export class Deployment {
  readonly #previous: Previous;
  readonly #present: Layout;
  readonly #target: string;
  readonly #options: ClusterOptions;
  /** Takes the checkout. It lies outside the project, whose builds must not see it, and is removed with the copy. */
  readonly #folder: string;

  private constructor(previous: Previous, present: Layout, target: string, options: ClusterOptions, folder: string) {
    this.#previous = previous;
    this.#present = present;
    this.#target = target;
    this.#options = options;
    this.#folder = folder;
  }

  /**
   * Reads the old version. Returns undefined if the scenario deploys nothing.
   * @throws USAGE
   */
  static async of(layout: Layout, place: CopyPlace, options: ClusterOptions, run: RunContext) {
    const plan = run.options.loaded.scenario.faults.find(({ kind }) => kind === 'deploy');
    if (plan === undefined) return undefined;
    const { from, fromImage } = plan.parameters;
    const { service: target } = containersOf(layout).members[plan.containers?.[0] ?? 0]!;
    const folder = join(placeInCache(place).folder, 'previous');
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const previous =
      from === undefined
        ? previousOfImage(fromImage!, target, layout)
        : await previousOfRef(from, { ...options, layout }, join(folder, 'checkout'));
    const deployment = new Deployment(previous, layout, target, options, folder);
    if (!deployment.#candidates.some((name) => differs(name, previous, layout))) throw deployment.#nothingNew();
    return deployment;
  }

  get oldLayout(): Layout {
    return this.#previous.layout;
  }

  /** The present layout with the old services beside it, so that the mounts of both get their copies. */
  get bothLayouts(): Layout {
    const { project, started } = this.oldLayout;
    const others = started.filter((name) => !this.#present.started.includes(name) || this.#differs(name));
    const old = Object.fromEntries(others.map((name) => [`old-${name}`, project.services[name]!]));
    return {
      ...this.#present,
      project: { ...project, services: byName({ ...this.#present.project.services, ...old }) },
      started: [...this.#present.started, ...Object.keys(old)],
    };
  }

  /**
   * Builds the old version, and makes it the one that the copy starts. Call it before the containers are created.
   * @param plain the copy of the working tree, before the run changed it
   */
  async prepare(
    copy: RunningCopy,
    plain: OwnCopy,
    around: Pick<CopyOptions, 'names' | 'mounts'>,
    say: (text: string) => void,
  ) {
    const { name: from, layout, added } = this.#previous;
    const present = copy.project;
    const own = ownCopy({ ...around, name: `${present.name}-gameday-old`, layout });
    const { copy: buildable, bases } = withBaseImages(own, layout, this.#folder);
    const old = withSecret(buildable, this.#options.dataDirectory);
    const newJobs = added.filter((name) => isJob(name, this.#present));
    const services = Object.entries(old.services).map(([name, service]) => {
      const needed = Object.entries(service.depends_on ?? {}).filter(([other]) => !newJobs.includes(other));
      const { image, build } = service;
      const changed = withChanges(service, plain.services[name], present.services[name]) as Service;
      const keepsImage = build === undefined && image === plain.services[name]?.image;
      return [name, { ...changed, ...(!keepsImage && { image, build }), depends_on: Object.fromEntries(needed) }];
    });
    copy.define({ ...old, services: Object.fromEntries(services) });
    say(`preparing the old version, ${from}`);
    await this.#obtainImages(copy, bases);
    const changes = await this.#changes(copy.project, present);
    if (changes.size === 0) throw this.#nothingNew();
    const kept = this.#present.started.filter((name) => !this.#candidates.includes(name) && this.#differs(name));
    const stay = kept.filter((name) => !added.includes(name));
    if (stay.length > 0) say(`the deployment leaves ${listText(stay)} as in the old version`);
    const order = this.#inOrder([...changes.keys()]);
    const members = containersOf(this.#present).members.filter(({ service }) => changes.has(service));
    const deployments = members.map((member) => {
      const step = { change: changes.get(member.service)!, turn: order.indexOf(member.service) };
      return [serviceOfReplica(member), this.#ofContainer(copy, member, present, step)] as const;
    });
    const others = Object.keys(old.services).filter((name) => !(name in present.services));
    copy.deployment = { members: new Map(deployments), held: newJobs, others };
  }

  /** The services that the deployment replaces or runs if they differ. A new one that keeps running starts with the copy. */
  get #candidates(): string[] {
    const layout = this.#present;
    return layout.started.filter((name) => {
      if (this.#previous.added.includes(name)) return isJob(name, layout);
      return name === this.#target || (isDeployed(name, layout) && !(isJob(name, layout) && SEEDS.test(name)));
    });
  }

  #differs(name: string): boolean {
    return differs(name, this.#previous, this.#present);
  }

  #nothingNew(): GamedayError {
    const message = `there is nothing to deploy: the services have the same images, files and settings in ${this.#previous.name} as in the working tree`;
    return new GamedayError('USAGE', message, { hint: 'deploy from an earlier version' });
  }

  async #obtainImages(copy: RunningCopy, bases: readonly string[]): Promise<void> {
    const services = Object.values(copy.project.services);
    try {
      for (const base of bases) await copy.compose('build', base);
      if (services.some(({ build }) => build !== undefined)) await copy.compose('build');
    } catch (error) {
      this.#options.signal.throwIfAborted();
      const message = `the old version, ${this.#previous.name}, does not build: ${messageOf(error)}`;
      throw new GamedayError('COMPOSE', message, { hint: NO_IGNORED_FILES });
    }
    for (const image of new Set(services.filter((each) => each.pull_policy !== 'never').map((each) => each.image!)))
      await imageContentOf(image).catch(() => docker(['pull', image], { signal: this.#options.signal }));
  }

  /** Returns the services that really differ, each with what it runs afterwards. */
  async #changes(old: OwnCopy, present: OwnCopy): Promise<Map<string, string>> {
    const withoutImage = (layout: Layout, name: string): Layout => {
      const service = { ...layout.project.services[name], image: undefined, build: undefined };
      return { ...layout, project: { ...layout.project, services: { [name]: service } } };
    };
    const changes = new Map<string, string>();
    for (const name of this.#candidates) {
      const [before, after] = await Promise.all(
        [old, present].map(({ services }) => imageContentOf(services[name]!.image!)),
      );
      const previous = { ...this.#previous, layout: withoutImage(this.oldLayout, name) };
      if (before !== after) changes.set(name, 'another image');
      else if (differs(name, previous, withoutImage(this.#present, name))) changes.set(name, 'other files or settings');
    }
    return changes;
  }

  /** Sorts the services so that each comes after those that it waits for. */
  #inOrder(names: readonly string[]): string[] {
    const sorted = new Set<string>();
    const visit = (name: string) => {
      if (sorted.has(name)) return;
      for (const needed of Object.keys(this.#present.project.services[name]?.depends_on ?? {})) visit(needed);
      sorted.add(name);
    };
    for (const name of names) visit(name);
    return [...sorted];
  }

  #ofContainer(
    copy: RunningCopy,
    member: ContainerName,
    present: OwnCopy,
    step: Pick<MemberDeployment, 'change' | 'turn'>,
  ): MemberDeployment {
    const { name: from, migrations, added } = this.#previous;
    const name = serviceOfReplica(member);
    const id = () => copy.containerOf(name).id;
    const madeOf = () =>
      docker(['inspect', '--format', '{{.Image}} {{index .Config.Labels "com.docker.compose.config-hash"}}', id()]);
    // An anonymous volume, as over `node_modules`, would keep the files of the other image. That of a database has its data.
    const flags = isDeployed(member.service, this.#present) ? ['--renew-anon-volumes'] : [];
    const prepared = copy.project;
    let old = prepared.services[name]!;
    const replace = async (service: Service, version: OwnCopy) => {
      copy.define(withServiceOf(version, copy.project, name, service));
      await copy.recreate(name, undefined, ...flags);
    };
    const moveOn = async () => {
      const before = await madeOf();
      old = copy.project.services[name]!;
      // The run may have changed the old service since, so that it trusts the stand-ins.
      await replace(withChanges(present.services[name], prepared.services[name], old) as Service, present);
      const hasOwnFiles = (present.services[name]!.configs ?? present.services[name]!.secrets) !== undefined;
      if (before === (await madeOf()) && !added.includes(name) && !hasOwnFiles)
        throw new Error(`the new container of ${name} has the image and the settings of the old one`);
    };
    const runJob = async (signal: AbortSignal) => {
      // To the rest of the run the job stays finished. The fault tells how it has ended.
      copy.events.listen(name, () => undefined);
      await docker(['start', id()], { signal });
      const code = Number(await docker(['wait', id()], { signal }));
      // Docker may have a policy to start it again.
      if (code !== 0) await docker(['stop', '-t', '0', id()]);
      return { code, log: await logTail(id(), JOB_LOG_LINES) };
    };
    return { ...step, from, migrations, moveOn, moveBack: () => replace(old, prepared), runJob };
  }
}

/** Repeats on `other` what the run has changed from `plain` to `changed`, such as the variables that redirect telemetry to it. */
function withChanges(other: unknown, plain: unknown, changed: unknown): unknown {
  if (isDeepStrictEqual(plain, changed)) return other;
  if (Array.isArray(changed)) {
    const has = (all: unknown, one: unknown) => Array.isArray(all) && all.some((each) => isDeepStrictEqual(each, one));
    if (isDeepStrictEqual(other, plain) || !changed.every(isFields)) return changed;
    const kept = (Array.isArray(other) ? other : []).filter((each) => has(changed, each) || !has(plain, each));
    return [...kept, ...changed.filter((each) => !has(plain, each) && !has(kept, each))];
  }
  if (!isFields(changed) || !isFields(other)) return changed;
  const before = isFields(plain) ? plain : {};
  const keys = Object.keys({ ...other, ...changed });
  return Object.fromEntries(keys.map((key) => [key, withChanges(other[key], before[key], changed[key])]));
}
