/** Reserves a namespace for one run. The namespace must be unused, and is left as it was found. */

import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../../basics/message_of.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import type { KubernetesRecord } from '../../model/record.ts';
import { shellWord } from '../../model/shell_word.ts';
import { resourceOf } from './copy/kinds.ts';
import type { Kubectl } from './kubectl.ts';
import { RUN_LABEL } from './types.ts';

/** The name of the ConfigMap that locks the namespace. Only one run can create it. */
const LOCK = 'gameday-run';
const RUN_ID = 'gameday/run-id';
const CLEAN_UP = 'gameday/clean-up';
const IN_USE = 'pods,services,statefulsets.apps,persistentvolumeclaims';
const POLL_MS = 1000;
const NAMES_SHOWN = 5;

export interface ClaimOptions {
  readonly runId: string;
  /** The value of `RUN_LABEL`. */
  readonly mark: string;
  /** The objects that the run will create. */
  readonly objects: readonly KubernetesObject[];
  /** Whether the run creates the namespace, and therefore deletes it. */
  readonly isNew: boolean;
}

/** Whether the namespace has yet to be created. A namespace that the user may not read is assumed to exist. */
export async function isNewNamespace(kubectl: Kubectl, signal: AbortSignal): Promise<boolean> {
  try {
    const found = await kubectl.get('namespace', kubectl.namespace, { signal });
    if (found?.metadata.deletionTimestamp !== undefined)
      throw new GamedayError(
        'KUBERNETES',
        `the namespace ${kubectl.namespace} is being deleted: wait until it is gone, or name another one`,
      );
    return found === undefined;
  } catch (error) {
    if (hasCode(error, 'KUBERNETES') && error.details.reason === 'Forbidden') return false;
    throw error;
  }
}

/** A warning for each namespace that another run has created. Empty if namespaces may not be listed. */
export async function otherRuns(kubectl: Kubectl, signal: AbortSignal): Promise<string[]> {
  const found = await kubectl.list(['namespaces', `--selector=${RUN_LABEL}`], { signal }).catch(() => []);
  return found
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .map(
      ({ metadata: { name, annotations } }) =>
        `the run ${annotations?.[RUN_ID]} is in this cluster, too. If it was killed, remove it: ${command(kubectl, `delete namespace ${name}`)}`,
    );
}

export class Claim {
  readonly #kubectl: Kubectl;
  readonly #options: ClaimOptions;

  constructor(kubectl: Kubectl, options: ClaimOptions) {
    this.#kubectl = kubectl;
    this.#options = options;
  }

  /** The command that removes what the run makes. */
  get cleanUp(): string {
    const { namespace } = this.#kubectl;
    return command(
      this.#kubectl,
      this.#options.isNew
        ? `delete namespace ${namespace}`
        : `--namespace ${namespace} delete ${this.#selection().join(' ')}`,
    );
  }

  /** Throws KUBERNETES if the namespace is in use. Creates nothing. */
  async requireFree(signal: AbortSignal): Promise<void> {
    if (this.#options.isNew) return;
    const kubectl = this.#kubectl;
    const inUse = `the namespace ${kubectl.namespace} is in use`;
    const { annotations } = (await kubectl.get('configmap', LOCK, { signal }))?.metadata ?? {};
    if (annotations !== undefined)
      throw new GamedayError(
        'KUBERNETES',
        `${inUse} by the run ${annotations[RUN_ID]}: wait for it, or name another one. If it was killed, remove it: ${annotations[CLEAN_UP]}`,
      );
    const names = this.#options.objects.map((object) => `${resourceOf(object)}/${object.metadata.name}`);
    const namesOf = async (words: readonly string[]) =>
      (await kubectl.run(['get', ...words, '--ignore-not-found', '--output=name'], { signal })).split('\n');
    const found = [...new Set([...(await namesOf([IN_USE])), ...(await namesOf(names))])].filter(Boolean);
    if (found.length > 0)
      throw new GamedayError(
        'KUBERNETES',
        `${inUse} by ${shortList(found)}: name an empty one, or leave out --namespace to get a new one`,
      );
  }

  /**
   * Creates the lock, and the namespace if it is new. Takes no signal, because the outcome must be known.
   * @throws KUBERNETES if another run was first
   */
  async take(): Promise<void> {
    const { runId, mark, isNew } = this.#options;
    const { namespace } = this.#kubectl;
    const labels = { [RUN_LABEL]: mark };
    const annotations = { [RUN_ID]: runId, [CLEAN_UP]: this.cleanUp };
    const restricted = labels;
    try {
      if (isNew)
        await this.#kubectl.create([
          { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, labels: restricted, annotations } },
        ]);
      await this.#kubectl.create([
        { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: LOCK, labels, annotations } },
      ]);
    } catch (error) {
      if (!(hasCode(error, 'KUBERNETES') && error.details.reason === 'AlreadyExists')) throw error;
      throw new GamedayError('KUBERNETES', `the namespace ${namespace} is in use: another run has just taken it`);
    }
  }

  /** Identifies the run's objects by their resource types and the value of `RUN_LABEL`. */
  get owned(): Owned {
    const { isNew, mark } = this.#options;
    return { mark, resources: isNew ? 'namespaces' : this.#selection()[0]! };
  }

  /** See `removeOwned`. */
  release(signal: AbortSignal): Promise<string | undefined> {
    return removeOwned(this.#kubectl, this.owned, this.cleanUp, signal);
  }

  /** The arguments of `kubectl get` and `kubectl delete` that select the run's objects. */
  #selection(): string[] {
    const { objects, mark } = this.#options;
    const resources = new Set([...objects.map(resourceOf).reverse(), 'pods', 'persistentvolumeclaims', 'configmaps']);
    return [[...resources].join(','), `--selector=${RUN_LABEL}=${mark}`];
  }
}

type Owned = NonNullable<KubernetesRecord['owned']>;

/**
 * Removes the objects of a run, and waits until they are gone or the signal ends the wait. Never rejects.
 * @param cleanUp the command that does the same by hand
 * @returns a sentence on what is left; undefined if nothing is
 */
export async function removeOwned(
  kubectl: Kubectl,
  { mark, resources }: Owned,
  cleanUp: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  const own = [resources, `--selector=${RUN_LABEL}=${mark}`];
  const stays = (why: string) =>
    `the run is still in the namespace ${kubectl.namespace} (${why}). Remove it: ${cleanUp}`;
  const goes = (what: string) => `Kubernetes is still removing ${what}. If that does not finish, run: ${cleanUp}`;
  let left = stays('the cluster did not answer in time');
  let isDeleted = false;
  while (!signal.aborted) {
    try {
      if (!isDeleted) {
        await kubectl.run(['delete', ...own, '--wait=false', '--ignore-not-found'], { signal });
        left = goes(`the run from the namespace ${kubectl.namespace}`);
      }
      const found = await kubectl.list(own, { signal });
      if (found.length === 0) return undefined;
      // A StatefulSet may have created another pod during its own deletion.
      isDeleted = found.every(({ metadata }) => metadata.deletionTimestamp !== undefined);
      left = goes(shortList(found.map(({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name}`)));
    } catch (error) {
      if (!signal.aborted && !isDeleted) left = stays(messageOf(error));
    }
    await delay(POLL_MS, undefined, { signal }).catch(() => undefined);
  }
  return left;
}

export function command({ context = '' }: Kubectl, words: string): string {
  return `kubectl --context ${shellWord(context)} ${words}`;
}

function shortList(names: readonly string[]): string {
  return `${names.slice(0, NAMES_SHOWN).join(', ')}${names.length > NAMES_SHOWN ? ` and ${names.length - NAMES_SHOWN} more` : ''}`;
}
