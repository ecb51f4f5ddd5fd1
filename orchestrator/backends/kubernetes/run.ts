/** A run on Kubernetes: starts the runner, deploys the copy, fetches the results, and removes everything. The verdict is local. */

import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Node as Machine } from 'kubernetes-types/core/v1.d.ts';
import type { StorageClass } from 'kubernetes-types/storage/v1.d.ts';
import { knownSecrets, mask } from '../../../basics/secrets/mask.ts';
import { withTimeLimit } from '../../../basics/time_limit.ts';
import type { Journal } from '../../context/journal.ts';
import type { RunOptions } from '../../context/options.ts';
import { needsFaultEndpoints, newFaultToken } from '../../faults/run_faults.ts';
import { yamlOf } from '../../files/kubernetes_yaml.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { learnObjects } from '../../inputs/secrets/kubernetes.ts';
import { hasClusterSetUp } from '../../members/cluster_set_up.ts';
import { GamedayError, recordedError } from '../../model/error.ts';
import { redirectsExporters } from '../../model/exporters.ts';
import { type KubernetesObject, type Named, named, templateOf } from '../../model/kubernetes.ts';
import { type KubernetesRecord, RUN_FILES } from '../../model/record.ts';
import { kubernetesFacts } from '../../model/repetition.ts';
import type { Source, Visit } from '../../run/index.ts';
import { requireRights } from './access.ts';
import { Claim, command, isNewNamespace } from './claim.ts';
import { adopt, type Copy } from './copy/objects.ts';
import { fitPlacement } from './copy/placement.ts';
import { fitStorage } from './copy/storage.ts';
import { type DeploymentOptions, deploy, withGoals } from './deployment.ts';
import { redirectPods } from './exporters.ts';
import { obtainFilters } from './filters.ts';
import { Kubectl } from './kubectl.ts';
import type { WithChart } from './manifest.ts';
import { makeNeighbours } from './neighbours.ts';
import { podCount, type RunSettings, runCopy } from './objects.ts';
import { type Order, WORK } from './order.ts';
import type { Overlay } from './overlay.ts';
import { RunnerInputs } from './runner_inputs.ts';
import { RunnerLink } from './runner_link.ts';
import { RUNNER_IS_READY, runnerObjects } from './runner_objects.ts';
import { Seal } from './seal/seal.ts';
import { hasNetworkFaults } from './sidecar.ts';
import { fetchResults, sendFiles, sendOrder } from './transfer.ts';
import { RUNNER } from './types.ts';

export interface Destination {
  /** kubectl's path. */
  readonly binary: string;
  readonly context: string;
  /** The default is a new namespace. */
  readonly namespace?: string;
  readonly image?: string;
  /** The version of the API server. */
  readonly version: string;
  readonly startTimeoutMs: number;
  readonly allowsUnsealed: boolean;
}

/** How long a run waits until its objects are gone. An interrupted run has seven seconds in all. */
const REMOVAL_MS = { normal: 300_000, interrupted: 3500 };

/** Throws USAGE if the overlay does not fit the scenario. Each call of `gather` makes a copy of its own. */
export function kubernetesSource(loaded: LoadedScenario, destination: Destination, overlay: Overlay): Source {
  const isPrepared = destination.namespace !== undefined;
  runCopy(overlay, loaded, { namespace: '', mark: '', image: destination.image, secrets: {}, isPrepared });
  return {
    tools: [],
    gather: ({ options, journal }) => new KubernetesRun(destination, overlay, options, journal).gather(),
    ...('chart' in loaded.manifest &&
      !isPrepared && {
        visit: ({ options, journal }, visit) => new KubernetesRun(destination, overlay, options, journal).gather(visit),
      }),
  };
}

class KubernetesRun {
  readonly #destination: Destination;
  readonly #overlay: Overlay;
  readonly #options: RunOptions;
  readonly #journal: Journal;
  readonly #mark = randomBytes(4).toString('hex');
  readonly #secret = randomBytes(32).toString('hex');
  readonly #kubectl: Kubectl;
  readonly #faultToken: string | undefined;
  /** The runner's objects, and the policies of the seal. */
  readonly #runner: KubernetesObject[];
  readonly #copy: Copy;
  readonly #seal: Seal;
  /** True from when the runner gets the order until its results are fetched. */
  #holdsResults = false;
  #filters: Order['filters'];
  #intervalsMs: readonly number[] | undefined;

  constructor(destination: Destination, overlay: Overlay, options: RunOptions, journal: Journal) {
    const { binary, context, namespace = `gameday-${this.#mark}`, image } = destination;
    const { loaded } = options;
    this.#destination = destination;
    this.#overlay = overlay;
    this.#options = options;
    this.#journal = journal;
    this.#kubectl = new Kubectl(binary, context, namespace);
    this.#faultToken = needsFaultEndpoints(loaded) ? newFaultToken() : undefined;
    const settings: RunSettings = {
      namespace,
      image,
      mark: this.#mark,
      isPrepared: destination.namespace !== undefined,
      secrets: { GAMEDAY_SECRET: this.#secret, ...(this.#faultToken && { GAMEDAY_ADMIN_TOKEN: this.#faultToken }) },
      prepare: redirectsExporters(loaded.manifest) ? (objects) => this.#redirectExporters(objects) : undefined,
    };
    this.#runner = runnerObjects(overlay.objects, settings);
    this.#copy = runCopy(overlay, loaded, settings);
    this.#seal = new Seal(this.#kubectl, overlay, this.#copy.stages.flat(), loaded.manifest);
    learnObjects(this.#objects);
  }

  get #objects(): KubernetesObject[] {
    return [...this.#runner, ...this.#copy.stages.flat()];
  }

  #redirectExporters(objects: KubernetesObject[]): void {
    const { emit, loaded } = this.#options;
    const { notes, warnings, intervalsMs } = redirectPods(objects, loaded.manifest);
    this.#intervalsMs = intervalsMs;
    for (const text of notes) emit({ type: 'backend', label: 'telemetry', text });
    for (const message of warnings) emit({ type: 'warning', message });
  }

  async gather(visit?: Visit): Promise<void> {
    if (visit !== undefined) makeNeighbours(this.#objects, visit.neighbours);
    const journal = this.#journal;
    const { signal, emit, loaded } = this.#options;
    journal.update({ scenario: { ...journal.record.scenario, inPods: true } });
    const claim = await this.#check();
    if (hasNetworkFaults(loaded.scenario)) this.#filters = await obtainFilters(this.#kubectl, this.#options);
    const { context, version } = this.#destination;
    const { namespace } = this.#kubectl;
    const image = templateOf(named(this.#runner, 'Pod', RUNNER)!)!.spec.containers[0]!.image!;
    // `down --all` finds the pods of a killed run by these names in its record.
    knownSecrets().keepReadable([context, namespace, claim.cleanUp, ...Object.values(claim.owned)]);
    const kubernetes = { context, namespace, image, overlay: this.#overlay.folder, version };
    this.#note({ ...kubernetes, cleanUp: claim.cleanUp, owned: claim.owned });
    const pods = podCount(this.#copy.stages.flat(), loaded.manifest.kubernetes?.operated);
    emit(progress(`${pods} ${pods === 1 ? 'pod' : 'pods'} in the namespace ${namespace} of ${context}`));
    if (loaded.home !== this.#options.root) for (const text of this.#copy.changes) emit(progress(text));
    try {
      signal.throwIfAborted();
      await claim.take();
      await this.#conduct(await this.#deploy(), visit);
    } finally {
      const keepsResults = this.#holdsResults && visit === undefined && !signal.aborted;
      const left = keepsResults ? this.#resultsAdvice(claim) : await this.#remove(claim);
      claim.endWatch({ isDismissed: keepsResults || left === undefined });
      if (left === undefined) this.#note(kubernetes);
      // The runner has the only copy of the results, so `down --all` must leave it alone.
      else if (keepsResults) this.#note({ ...kubernetes, cleanUp: claim.cleanUp });
      emit(
        left === undefined ? progress('removed everything that the run created') : { type: 'warning', message: left },
      );
    }
  }

  #note(record: KubernetesRecord): void {
    const { unsealed } = this.#journal.record.kubernetes ?? {};
    const kubernetes = { ...(unsealed && { unsealed }), ...record };
    this.#journal.update({ kubernetes, backendFacts: kubernetesFacts(kubernetes) });
  }

  /** Checks the cluster, the rights and the namespace. Creates nothing. */
  async #check(): Promise<Claim> {
    const { signal, emit } = this.#options;
    const kubectl = this.#kubectl;
    emit(progress('checking the cluster', true));
    // Each stage may take its time, and so may the runner's upload, the probe and the last pods.
    const startMs = (this.#copy.stages.length + 3) * this.#destination.startTimeoutMs;
    const policies = await this.#seal.prepare(this.#runner, startMs, signal);
    for (const policy of policies) adopt(policy, { namespace: kubectl.namespace, mark: this.#mark });
    this.#runner.unshift(...policies);
    const objects = this.#objects;
    const isNew = this.#destination.namespace === undefined || (await isNewNamespace(kubectl, signal));
    const warnings = await requireRights(kubectl, objects, isNew, signal);
    const claim = new Claim(kubectl, { runId: this.#journal.record.id, mark: this.#mark, objects, isNew });
    await claim.requireFit(signal);
    const classes = await kubectl.list<Named<StorageClass>>(['storageclasses'], { signal }).catch(() => undefined);
    const machines = await kubectl.list<Machine>(['nodes'], { signal }).catch(() => []);
    warnings.push(...fitStorage(objects, classes));
    // The overlays that a scenario sizes may wait for an autoscaler.
    if ('chart' in this.#options.loaded.manifest && machines.length > 0)
      warnings.push(...fitPlacement(objects, machines));
    for (const message of warnings) emit({ type: 'warning', message });
    return claim;
  }

  /** Starts the runner, and then the copy. */
  async #deploy(): Promise<RunnerInputs> {
    const { root, loaded, signal, emit } = this.#options;
    const { directory, record } = this.#journal;
    const kubectl = this.#kubectl;
    const shown = this.#objects.filter(({ kind }) => kind !== 'Secret');
    writeFileSync(join(directory.path, RUN_FILES.kubernetes), yamlOf(mask(shown)));
    const logFile = join(directory.path, RUN_FILES.logs, 'pods.log');
    const waiting = { mark: this.#mark, timeoutMs: this.#destination.startTimeoutMs, logFile, signal, emit };
    const started = deploy(kubectl, [{ objects: this.#runner, goal: RUNNER_IS_READY }], waiting);
    const [inputs] = await Promise.all([
      Promise.try(() => new RunnerInputs(root, loaded, record.manifestFile)),
      started,
    ]);
    const files = [...inputs.quoted].map((path) => relative(loaded.home, path));
    for (const [what, names] of Object.entries({ variables: Object.keys(inputs.variables), files }))
      if (names.length > 0) emit(progress(`the runner gets the ${what} ${names.join(', ')}`));
    emit(progress('sending Gameday to the runner', true));
    await sendFiles(kubectl, inputs, signal);
    const { operated } = loaded.manifest.kubernetes ?? {};
    await this.#closeSeal(waiting);
    try {
      const stages = withGoals(this.#copy.stages, this.#copy.hasWaves, operated);
      await deploy(kubectl, stages, { ...waiting, needsSetUp: hasClusterSetUp(loaded.manifest) });
    } catch (caught) {
      const { blocked, error } = await this.#seal.explain(caught, signal);
      this.#journal.update({ blocked });
      throw error;
    }
    return inputs;
  }

  /** Throws KUBERNETES if the seal does not hold, unless the user has allowed that. */
  async #closeSeal(waiting: DeploymentOptions): Promise<void> {
    const { signal, emit } = this.#options;
    emit(progress('testing the seal', true));
    const start = (probe: KubernetesObject) => deploy(this.#kubectl, withGoals([[probe]]), waiting);
    const unsealed = await this.#seal.close(start, signal);
    if (unsealed === undefined) return emit(progress('the seal holds: pods reach only the copy and `allow`'));
    const risk = `${unsealed}, so the copy could reach your real services by their addresses`;
    if (!this.#destination.allowsUnsealed)
      throw new GamedayError('KUBERNETES', `${risk}. Nothing of it has started: change that, or pass --allow-unsealed`);
    this.#note({ ...this.#journal.record.kubernetes!, unsealed });
    emit({ type: 'warning', message: risk });
  }

  async #conduct({ variables }: RunnerInputs, visit: Visit | undefined): Promise<void> {
    const options = this.#options;
    const { root, loaded, remoteWrite, signal, emit } = options;
    const kubectl = this.#kubectl;
    const journal = this.#journal;
    const secrets = { secret: this.#secret, faultToken: this.#faultToken, remoteWrite };
    const order = {
      record: journal.record,
      root,
      variables,
      mark: this.#mark,
      deployed: this.#copy.stages.flat(),
      filters: this.#filters,
      visit,
      mayEndEarly: options.cutShort !== undefined,
    };
    await sendOrder(
      kubectl,
      { ...order, ...secrets, ...chartOf(loaded.manifest), intervalsMs: this.#intervalsMs },
      signal,
    );
    this.#holdsResults = true;
    const link = new RunnerLink(kubectl, journal, options);
    const ending = await link.follow(visit).finally(() => link.close());
    this.#holdsResults = ending === undefined;
    if (ending !== undefined) throw new GamedayError('KUBERNETES', `the runner's pod ${ending}`);
    emit(progress('fetching series, histories and logs', true));
    await fetchResults(kubectl, journal.directory.path, signal);
    this.#holdsResults = false;
    if (journal.record.error !== undefined) throw recordedError(journal.record.error);
  }

  /** Deletes the run's objects. An interruption shortens the wait, but does not skip the deletion. */
  async #remove(claim: Claim): Promise<string | undefined> {
    const { signal, emit } = this.#options;
    emit(progress(`removing the run: ${claim.cleanUp}`, !signal.aborted));
    const limited = withTimeLimit(signal, REMOVAL_MS.normal);
    const left = await claim.release(limited);
    const isInterrupted = signal.aborted && limited.reason === signal.reason;
    return isInterrupted ? claim.release(withTimeLimit(undefined, REMOVAL_MS.interrupted)) : left;
  }

  #resultsAdvice(claim: Claim): string {
    const copy = command(
      this.#kubectl,
      `--namespace ${this.#kubectl.namespace} cp ${RUNNER}:/work/${WORK.run} results`,
    );
    return `the runner is kept for its results; it stops the nodes at the end of the scenario, and removes the run a day later.\n  fetch them: ${copy}\n  judge them: gameday recheck ./results\n  remove it:  ${claim.cleanUp}`;
  }
}

/** The runner gets no Secret that the copy has left out. */
function chartOf({ chart, kubernetes }: WithChart) {
  if (chart === undefined) return {};
  const objects = chart.objects.map(({ apiVersion, kind, metadata, ...rest }) => ({
    apiVersion,
    kind,
    metadata,
    ...(kind !== 'Secret' && rest),
  }));
  return { chart: { ...chart, objects }, kubernetes: { ...kubernetes!, secrets: undefined } };
}

function progress(text: string, isPassing?: boolean) {
  return { type: 'backend', label: 'kubernetes', text, isPassing } as const;
}
