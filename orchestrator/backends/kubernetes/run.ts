/** A run on Kubernetes: deploys the pods, hands the run to the runner, fetches its results, and removes everything. The verdict is local. */

import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import { knownSecrets, mask } from '../../../basics/secrets/mask.ts';
import { withTimeLimit } from '../../../basics/time_limit.ts';
import { plannedOperations } from '../../../loadtests/profiles.ts';
import type { Journal } from '../../context/journal.ts';
import type { RunOptions } from '../../context/options.ts';
import { needsFaultEndpoints, newFaultToken } from '../../faults/run_faults.ts';
import { yamlOf } from '../../files/kubernetes_yaml.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { hasClusterSetUp } from '../../members/cluster_set_up.ts';
import { GamedayError, recordedError } from '../../model/error.ts';
import { leadsExporters } from '../../model/exporters.ts';
import { type KubernetesRecord, RUN_FILES } from '../../model/record.ts';
import { kubernetesFacts } from '../../model/repetition.ts';
import type { LoadPlan } from '../../model/scenario.ts';
import type { Source } from '../../run/index.ts';
import { requireChaosMesh, requireRights } from './access.ts';
import { Claim, command, isNewNamespace, otherRuns } from './claim.ts';
import type { LedPods } from './exporters.ts';
import { Kubectl } from './kubectl.ts';
import { sizeOf } from './layout.ts';
import { needsChaosMesh } from './limits.ts';
import { find, podCount, type RunSettings, runObjects, templateOf } from './objects.ts';
import { refusal } from './obstacles.ts';
import { WORK } from './order.ts';
import { obstacleText, untilReady } from './rollout.ts';
import { RunnerInputs } from './runner_inputs.ts';
import { RunnerLink } from './runner_link.ts';
import { learnObjects } from './secrets.ts';
import { fetchResults, sendOrder } from './transfer.ts';
import { type KubernetesObject, RUN_LABEL, RUNNER } from './types.ts';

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
}

/** A folder with a kustomization, and its objects. */
export interface Overlay {
  readonly folder: string;
  readonly objects: readonly KubernetesObject[];
}

/** How long a run waits until its objects are gone. An interrupted run has seven seconds in all. */
const REMOVAL_MS = { normal: 300_000, interrupted: 3500 };
const LOGS_MS = 60_000;

/** The source of one run. Throws USAGE if the overlay does not fit the scenario. */
export function kubernetesSource(loaded: LoadedScenario, destination: Destination, overlay: Overlay): Source {
  const run = new KubernetesRun(loaded, destination, overlay);
  return { tools: [], gather: ({ options, journal }) => run.gather(options, journal) };
}

class KubernetesRun {
  readonly #destination: Destination;
  readonly #overlay: Overlay;
  readonly #mark = randomBytes(4).toString('hex');
  readonly #secret = randomBytes(32).toString('hex');
  readonly #kubectl: Kubectl;
  readonly #faultToken: string | undefined;
  readonly #settings: RunSettings;
  #objects: readonly KubernetesObject[];
  /** True from when the runner gets the order until its results are fetched. */
  #holdsResults = false;
  #intervalsMs: readonly number[] | undefined;

  constructor({ scenario, manifest }: LoadedScenario, destination: Destination, overlay: Overlay) {
    const { binary, context, namespace = `gameday-${this.#mark}`, image } = destination;
    this.#destination = destination;
    this.#overlay = overlay;
    this.#kubectl = new Kubectl(binary, context, namespace);
    this.#faultToken = needsFaultEndpoints({ scenario, manifest }) ? newFaultToken() : undefined;
    this.#settings = {
      manifest,
      namespace,
      image,
      mark: this.#mark,
      size: sizeOf(scenario),
      withChaosMesh: needsChaosMesh(scenario),
      pauses: scenario.faults.some(({ kind }) => kind === 'pause'),
      operations: operationsOf(scenario.load),
      secrets: {
        GAMEDAY_SECRET: this.#secret,
        ...(this.#faultToken && { GAMEDAY_ADMIN_TOKEN: this.#faultToken }),
      },
    };
    this.#objects = runObjects(overlay.objects, this.#settings);
    learnObjects(this.#objects);
  }

  #leadExporters({ emit }: RunOptions): void {
    const onLed = ({ notes, warnings, intervalsMs }: LedPods) => {
      this.#intervalsMs = intervalsMs;
      for (const text of notes) emit({ type: 'backend', label: 'telemetry', text });
      for (const message of warnings) emit({ type: 'warning', message });
    };
    this.#objects = runObjects(this.#overlay.objects, { ...this.#settings, onLed });
  }

  async gather(options: RunOptions, journal: Journal): Promise<void> {
    const { signal, emit } = options;
    journal.update({ scenario: { ...journal.record.scenario, inPods: true } });
    if (leadsExporters(options.loaded.manifest)) this.#leadExporters(options);
    const claim = await this.#check(options, journal.record.id);
    const { context, version } = this.#destination;
    const { namespace } = this.#kubectl;
    const { image } = templateOf(find(this.#objects, 'Pod', RUNNER)!)!.spec.containers[0]!;
    // `down --all` finds the pods of a killed run by these names in its record.
    knownSecrets().keepReadable([context, namespace, claim.cleanUp, ...Object.values(claim.owned)]);
    const kubernetes = { context, namespace, image, overlay: this.#overlay.folder, version };
    const note = (now: KubernetesRecord) => journal.update({ kubernetes: now, backendFacts: kubernetesFacts(now) });
    note({ ...kubernetes, cleanUp: claim.cleanUp, owned: claim.owned });
    emit(progress(`${podCount(this.#objects)} pods in the namespace ${namespace} of ${context}`));
    try {
      signal.throwIfAborted();
      await claim.take();
      await this.#deploy(options, journal);
      await this.#conduct(options, journal);
    } finally {
      const left =
        this.#holdsResults && !signal.aborted ? this.#resultsAdvice(claim) : await this.#remove(claim, options);
      if (left === undefined) note(kubernetes);
      // The runner has the only copy of the results, so `down --all` must leave it alone.
      else if (this.#holdsResults && !signal.aborted) note({ ...kubernetes, cleanUp: claim.cleanUp });
      emit(
        left === undefined ? progress('removed everything that the run created') : { type: 'warning', message: left },
      );
    }
  }

  /** Checks the cluster, the rights and the namespace. Creates nothing. */
  async #check({ loaded, signal, emit }: RunOptions, runId: string): Promise<Claim> {
    const kubectl = this.#kubectl;
    const objects = this.#objects;
    const withChaosMesh = needsChaosMesh(loaded.scenario);
    emit(progress('checking the cluster', true));
    if (withChaosMesh) await requireChaosMesh(kubectl, signal);
    const isNew = this.#destination.namespace === undefined || (await isNewNamespace(kubectl, signal));
    await requireRights(kubectl, objects, isNew, signal);
    const claim = new Claim(kubectl, { runId, mark: this.#mark, objects, withChaosMesh, isNew });
    await claim.requireFree(signal);
    for (const message of await otherRuns(kubectl, signal)) emit({ type: 'warning', message });
    return claim;
  }

  async #deploy({ loaded: { manifest }, signal, emit }: RunOptions, journal: Journal): Promise<void> {
    const shown = this.#objects.filter(({ kind }) => kind !== 'Secret');
    writeFileSync(join(journal.directory.path, RUN_FILES.kubernetes), yamlOf(mask(shown)));
    await this.#kubectl.create(this.#objects, { signal }).catch((error: unknown) => {
      const obstacle = refusal(messageOf(error));
      throw obstacle === undefined ? error : new GamedayError('KUBERNETES', obstacleText(obstacle));
    });
    const timeoutMs = this.#destination.startTimeoutMs;
    const needsSetUp = hasClusterSetUp(manifest);
    const pods = podCount(this.#objects);
    try {
      await untilReady(this.#kubectl, { mark: this.#mark, pods, needsSetUp, timeoutMs, signal, emit });
    } catch (error) {
      // Save the logs now, since the pods are about to be removed.
      const words = ['logs', `--selector=${RUN_LABEL}=${this.#mark}`, '--prefix', '--tail=100', '--ignore-errors'];
      const logs = await this.#kubectl.run(words, { signal, timeoutMs: LOGS_MS }).catch(messageOf);
      writeFileSync(join(journal.directory.path, RUN_FILES.logs, 'pods.log'), logs);
      throw error;
    }
  }

  async #conduct(options: RunOptions, journal: Journal): Promise<void> {
    const { root, loaded, remoteWrite, signal, emit } = options;
    const kubectl = this.#kubectl;
    const { record } = journal;
    const { files, quoted, links, variables } = new RunnerInputs(root, loaded, record.manifestFile);
    const sent = { variables: Object.keys(variables), files: [...quoted].map((path) => relative(loaded.home, path)) };
    for (const [what, names] of Object.entries(sent))
      if (names.length > 0) emit(progress(`the runner gets the ${what} ${names.join(', ')}`));
    const secrets = { secret: this.#secret, faultToken: this.#faultToken, remoteWrite };
    const order = { record, root, links, variables, mark: this.#mark, mayEndEarly: options.cutShort !== undefined };
    await sendOrder(kubectl, [...files], { ...order, ...secrets, intervalsMs: this.#intervalsMs }, signal);
    this.#holdsResults = true;
    const link = new RunnerLink(kubectl, journal, options);
    const ending = await link.follow().finally(() => link.close());
    this.#holdsResults = ending === undefined;
    if (ending !== undefined) throw new GamedayError('KUBERNETES', `the runner's pod ${ending}`);
    emit(progress('fetching series, histories and logs', true));
    await fetchResults(kubectl, journal.directory.path, signal);
    this.#holdsResults = false;
    if (journal.record.error !== undefined) throw recordedError(journal.record.error);
  }

  /** Deletes the run's objects. An interruption shortens the wait, but does not skip the deletion. */
  async #remove(claim: Claim, { signal, emit }: RunOptions): Promise<string | undefined> {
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
    return `the runner is kept for its results; it stops the nodes at the end of the scenario.\n  fetch them: ${copy}\n  judge them: gameday recheck ./results\n  remove it:  ${claim.cleanUp}`;
  }
}

/** Returns 0 if the number is not known beforehand. */
function operationsOf({ own, clients, closed, profile, ratePerSecond, durationMs }: LoadPlan): number {
  if (own !== undefined || clients !== undefined) return 0;
  return closed?.count ?? plannedOperations({ profile, ratePerSecond, durationSeconds: durationMs / 1000 });
}

function progress(text: string, isPassing?: boolean) {
  return { type: 'backend', label: 'kubernetes', text, isPassing } as const;
}
