/** Checks before a run creates anything: the cluster answers, has what the scenario needs, and grants this user the rights. */

import type { Role } from 'kubernetes-types/rbac/v1.d.ts';
import semver from 'semver';
import { messageOf } from '../../../basics/message_of.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { GamedayError } from '../../model/error.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import { resourceOf } from './copy/kinds.ts';
import { type Kubectl, listOf } from './kubectl.ts';

/** The first version with stable scheduling gates, which keep a killed node from starting again. */
const VERSION_MIN = '1.30';
const ANSWER_MS = 20_000;

/** Throws USAGE unless a known context was named. The current context is never used: it may be production. */
export async function requireContext(kubectl: Kubectl, signal: AbortSignal): Promise<void> {
  // Without a context, the kubectl of Google's SDK would ask the current one's cluster for its version.
  const names = (await kubectl.run(['--context=no context', 'config', 'get-contexts', '--output=name'], { signal }))
    .split('\n')
    .filter(Boolean);
  const { context } = kubectl;
  if (context !== undefined && names.includes(context)) return;
  if (names.length === 0)
    throw new GamedayError(
      'USAGE',
      'kubectl has no cluster configured: set KUBECONFIG to a kubeconfig file, and name its context with --context. docs/reference/kubernetes.md shows how to get a cluster',
    );
  throw new GamedayError(
    'USAGE',
    context === undefined
      ? `name the cluster with --context: Gameday never uses the current context. Available contexts: ${names.join(', ')}`
      : `unknown context "${context}": Available contexts: ${names.join(', ')}${suggestion(context, names)}`,
  );
}

/** @returns the version of the API server @throws KUBERNETES */
export async function serverVersion(kubectl: Kubectl, signal: AbortSignal): Promise<string> {
  const answer = await kubectl
    .run(['version', '--output=json'], { signal, timeoutMs: ANSWER_MS })
    .catch((error: unknown) => {
      signal.throwIfAborted();
      const isRefused = /Unauthorized|logged in|credentials|Please enter Username/i.test(messageOf(error));
      const what = isRefused
        ? 'did not accept your credentials: log in again'
        : 'does not answer: check that it is running and reachable from this machine';
      throw new GamedayError(
        'KUBERNETES',
        `the cluster of the context ${kubectl.context} ${what}\n${messageOf(error)}`,
      );
    });
  const { gitVersion } = (JSON.parse(answer) as { serverVersion: { gitVersion: string } }).serverVersion;
  if (!semver.satisfies(semver.coerce(gitVersion) ?? VERSION_MIN, `>=${VERSION_MIN}`))
    throw new GamedayError(
      'KUBERNETES',
      `the cluster runs Kubernetes ${gitVersion}: Gameday needs ${VERSION_MIN} or later`,
    );
  return gitVersion;
}

/** A verb, and a resource written as `resource.group` or `resource/subresource`. */
type Right = readonly [verb: string, resource: string];

/** The rights needed to create, watch and delete the objects, and to grant the runner its own rights. */
function rightsFor(objects: readonly KubernetesObject[], makesNamespace: boolean): Right[] {
  const each = (verbs: readonly string[], resources: readonly string[]) =>
    verbs.flatMap((verb) => resources.map((resource): Right => [verb, resource]));
  const granted = objects.flatMap((object) => (object.kind === 'Role' ? ((object as Role).rules ?? []) : []));
  const rights = [
    ...each(['create', 'get', 'list', 'delete'], makesNamespace ? ['namespaces'] : []),
    ...each(['create', 'get', 'list', 'delete'], objects.map(resourceOf)),
    ...each(['list', 'delete'], ['persistentvolumeclaims']),
    ...each(['list'], ['events']),
    ...granted.flatMap(({ apiGroups = [], resources = [], verbs }) =>
      each(
        verbs,
        apiGroups.flatMap((group) => resources.map((resource) => (group === '' ? resource : `${resource}.${group}`))),
      ),
    ),
  ];
  return [...new Map(rights.map((right) => [right.join(), right])).values()];
}

/** Checks all rights in advance, so that a run neither stops halfway nor creates what it cannot delete. Throws KUBERNETES. */
export async function requireRights(
  kubectl: Kubectl,
  objects: readonly KubernetesObject[],
  makesNamespace: boolean,
  signal: AbortSignal,
): Promise<void> {
  const rights = rightsFor(objects, makesNamespace);
  const reviews = rights.map(([verb, full]) => {
    const [, resource, subresource, group] = /^([^./]+)(?:\/([^.]+))?(?:\.(.+))?$/.exec(full)!;
    const namespace = resource === 'namespaces' ? undefined : kubectl.namespace;
    return {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SelfSubjectAccessReview',
      spec: { resourceAttributes: { verb, resource, subresource, group, namespace } },
    };
  });
  const words = ['create', '--filename=-', '--validate=false', '--output=jsonpath={.status.allowed}{"\\n"}'];
  const answers = (await kubectl.run(words, { input: listOf(reviews), signal })).trim().split('\n');
  const lacking = rights.filter((_, place) => answers[place] !== 'true');
  if (lacking.length === 0) return;
  if (lacking.some(([, resource]) => resource === 'namespaces'))
    throw new GamedayError(
      'KUBERNETES',
      `you may not create, list and delete namespaces in the context ${kubectl.context}: name an empty namespace in which you have the role \`admin\`, with --namespace`,
    );
  const lines = [...Map.groupBy(lacking, ([, resource]) => resource)].map(
    ([resource, all]) => `  ${resource}: ${all.map(([verb]) => verb).join(', ')}`,
  );
  throw new GamedayError(
    'KUBERNETES',
    `you are missing permissions in the namespace ${kubectl.namespace}: ask for the ones below. The role \`admin\` has all\n${lines.join('\n')}`,
  );
}
