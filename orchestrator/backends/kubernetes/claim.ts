/** Reserves a namespace for one run. The namespace must be unused, and is left as it was found. */

import { spawn } from 'node:child_process';
import type { Writable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import type { StatefulSet } from 'kubernetes-types/apps/v1.d.ts';
import type { Role } from 'kubernetes-types/rbac/v1.d.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { type KubernetesObject, named, ofKind } from '../../model/kubernetes.ts';
import type { KubernetesRecord } from '../../model/record.ts';
import { shellWord } from '../../model/shell_word.ts';
import { isOperated, resourceOf } from './copy/kinds.ts';
import { type Need, refuseUnmet, unmetNeeds } from './copy/needs.ts';
import type { Kubectl } from './kubectl.ts';
import { securityLevel } from './seal/security_level.ts';
import { LOCK, RUN_LABEL, RUNNER_ACCOUNT } from './types.ts';

const RUN_ID = 'gameday/run-id';
const CLEAN_UP = 'gameday/clean-up';
const IN_USE = 'pods,services,statefulsets.apps,persistentvolumeclaims';
const POLL_MS = 1000;
const NAMES_SHOWN = 5;
/**
 * Runs its arguments when its input ends without a line, as it does when the command is killed. It runs them again, since a
 * kubectl that the command had started may still create something.
 */
const WATCHDOG = 'read -r _ || for seconds in 0 3 20; do sleep $seconds; "$@"; done';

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

export class Claim {
  readonly #kubectl: Kubectl;
  readonly #options: ClaimOptions;
  /** The ServiceAccounts that pods name, and that neither the chart nor the namespace has. */
  #accounts: readonly string[] = [];
  #watchdog: Writable | undefined;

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

  /** Throws if the namespace is in use, or lacks what the objects need. Creates nothing. */
  async requireFit(signal: AbortSignal): Promise<void> {
    const { objects, isNew } = this.#options;
    const kubectl = this.#kubectl;
    const operated = objects.filter(isOperated);
    const known =
      operated.length > 0 && (await kubectl.run(['api-resources', '--namespaced', '--output=name'], { signal }));
    const foreign = known && operated.find((object) => !known.split('\n').includes(resourceOf(object)));
    if (foreign)
      throw new GamedayError(
        'KUBERNETES',
        `the cluster has no ${resourceOf(foreign)} that belong to a namespace: install the operator, or take the kind out of \`kubernetes.operated\``,
      );
    if (!isNew) await this.#requireFree(signal);
    const needs = unmetNeeds(objects);
    const nameOf = ({ kind, name }: Need) => `${kind.toLowerCase()}/${name}`;
    const present = isNew || needs.length === 0 ? [] : await this.#existing(needs.map(nameOf), signal);
    const unmet = needs.filter((need) => !present.includes(nameOf(need)));
    refuseUnmet(unmet.filter(({ kind }) => kind !== 'ServiceAccount'));
    this.#accounts = [...new Set(unmet.map(({ name }) => name))];
  }

  async #existing(words: readonly string[], signal: AbortSignal): Promise<string[]> {
    return (await this.#kubectl.run(['get', ...words, '--ignore-not-found', '--output=name'], { signal })).split('\n');
  }

  async #requireFree(signal: AbortSignal): Promise<void> {
    const kubectl = this.#kubectl;
    const inUse = `the namespace ${kubectl.namespace} is in use`;
    const { annotations } = (await kubectl.get('configmap', LOCK, { signal }))?.metadata ?? {};
    if (annotations !== undefined)
      throw new GamedayError(
        'KUBERNETES',
        `${inUse} by the run ${annotations[RUN_ID]}: wait for it, or name another one. If it was killed, remove it: ${annotations[CLEAN_UP]}`,
      );
    const names = this.#options.objects.map((object) => `${resourceOf(object)}/${object.metadata.name}`);
    const lists = await Promise.all([this.#existing([IN_USE], signal), this.#existing(names, signal)]);
    const found = [...new Set(lists.flat())].filter(Boolean);
    if (found.length > 0)
      throw new GamedayError(
        'KUBERNETES',
        `${inUse} by ${shortList(found)}: name an empty one, or leave out --namespace to get a new one`,
      );
  }

  /**
   * Creates the lock, and the namespace if it is new, and starts a process that removes the run if this one is killed. It changes
   * the objects, so they have to be created afterwards. Takes no signal, because the outcome must be known.
   * @throws KUBERNETES if another run was first
   */
  async take(): Promise<void> {
    const { runId, mark, isNew, objects } = this.#options;
    const kubectl = this.#kubectl;
    const { namespace } = kubectl;
    const labels = { [RUN_LABEL]: mark };
    const annotations = { [RUN_ID]: runId, [CLEAN_UP]: this.cleanUp };
    const secured = { ...labels, 'pod-security.kubernetes.io/enforce': securityLevel(objects) };
    const removal = kubectl.commandLine([
      'delete',
      this.owned.resources,
      `--selector=${RUN_LABEL}=${mark}`,
      '--wait=false',
    ]);
    const watchdog = spawn('/bin/sh', ['-c', WATCHDOG, 'gameday-watchdog', ...removal], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    watchdog.unref();
    this.#watchdog = watchdog.stdin.on('error', () => undefined);
    try {
      if (isNew)
        await kubectl.create([
          { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, labels: secured, annotations } },
        ]);
      const lock = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: LOCK, labels, annotations } };
      const words = ['create', '--filename=-', '--output=jsonpath={.metadata.uid}'];
      const uid = await kubectl.run(words, { input: JSON.stringify(lock) });
      const accounts = this.#accounts.map((name) => ({
        apiVersion: 'v1',
        kind: 'ServiceAccount',
        metadata: { name, labels },
      }));
      this.#entrust([...objects, ...accounts], uid);
      if (accounts.length > 0) await kubectl.create(accounts);
    } catch (error) {
      if (!(hasCode(error, 'KUBERNETES') && error.details.reason === 'AlreadyExists')) throw error;
      throw new GamedayError('KUBERNETES', `the namespace ${namespace} is in use: another run has just taken it`);
    }
  }

  /** Lets the runner remove the run if this machine dies: it may delete the new namespace, or else the lock, which then owns all. */
  #entrust(objects: readonly KubernetesObject[], uid: string): void {
    const { isNew } = this.#options;
    const [resource, name] = isNew ? ['namespaces', this.#kubectl.namespace] : ['configmaps', LOCK];
    const rule = { apiGroups: [''], resources: [resource], resourceNames: [name], verbs: ['delete'] };
    named<Role>(objects, 'Role', RUNNER_ACCOUNT)!.rules!.push(rule);
    if (isNew) return;
    for (const { metadata } of objects)
      metadata.ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: LOCK, uid }];
    for (const { spec } of ofKind<StatefulSet>(objects, 'StatefulSet'))
      spec!.persistentVolumeClaimRetentionPolicy = {
        ...spec!.persistentVolumeClaimRetentionPolicy,
        whenDeleted: 'Delete',
      };
  }

  /** Ends the watchdog. Unless it is dismissed, it first tries to remove the run. */
  endWatch({ isDismissed }: { isDismissed: boolean }): void {
    this.#watchdog?.end(isDismissed ? '\n' : '');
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
