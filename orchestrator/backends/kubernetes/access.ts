/** Checks before a run creates anything: the cluster answers, has what the scenario needs, and grants this user the rights. */

import type { PolicyRule, Role } from 'kubernetes-types/rbac/v1.d.ts';
import semver from 'semver';
import { messageOf } from '../../../basics/message_of.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import type { Withheld } from '../../model/capabilities.ts';
import { GamedayError } from '../../model/error.ts';
import { NAMESPACE_FAULTS } from '../../model/isolation.ts';
import { type KubernetesObject, named, ofKind } from '../../model/kubernetes.ts';
import { resourceOf, titleOf } from './copy/kinds.ts';
import { replaces } from './deployment.ts';
import { type Kubectl, listOf } from './kubectl.ts';
import { STOCK_IMAGES } from './stock_images.ts';
import { GAMEDAY, RUNNER_ACCOUNT } from './types.ts';

/** The first version with stable scheduling gates, which keep a killed node from starting again. */
const VERSION_MIN = '1.30';
const ANSWER_MS = 20_000;

/** Throws USAGE unless a known context was named. The current context is never used: it may be production. */
export async function requireContext(kubectl: Kubectl, signal: AbortSignal): Promise<void> {
  const names = (await kubectl.run(['config', 'get-contexts', '--output=name'], { signal }))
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

/** A verb, and a resource written as `resource.group` or `resource/subresource`, such as `get pods/log`. */
type Right = string;

const EVICTION = 'create pods/eviction';
const CADVISOR = 'get nodes/proxy';

function each(verbs: readonly string[], resources: readonly string[]): Right[] {
  return verbs.flatMap((verb) => resources.map((resource) => `${verb} ${resource}`));
}

function rightsOf({ apiGroups = [], resources = [], verbs }: PolicyRule): Right[] {
  const inGroup = (group: string) => resources.map((resource) => (group === '' ? resource : `${resource}.${group}`));
  return each(verbs, apiGroups.flatMap(inGroup));
}

/** Returns those of the rights that the user does not have. */
async function lackingOf(kubectl: Kubectl, all: readonly Right[], signal: AbortSignal): Promise<Right[]> {
  const rights = [...new Set(all)];
  const reviews = rights.map((right) => {
    const [, verb, resource, subresource, group] = /^(\S+) ([^./]+)(?:\/([^.]+))?(?:\.(.+))?$/.exec(right)!;
    const namespace = right === CADVISOR || resource === 'namespaces' ? undefined : kubectl.namespace;
    return {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SelfSubjectAccessReview',
      spec: { resourceAttributes: { verb, resource, subresource, group, namespace } },
    };
  });
  const words = ['create', '--filename=-', '--validate=false', '--output=jsonpath={.status.allowed}{"\\n"}'];
  const answers = (await kubectl.run(words, { input: listOf(reviews), signal })).trim().split('\n');
  return rights.filter((_, place) => answers[place] !== 'true');
}

/**
 * Checks all rights in advance, so that a run neither stops halfway nor creates what it cannot delete. A user can grant only the
 * rights that they have, so the Roles lose those others that a run can do without.
 * @returns a warning for each Role of the chart that has lost some
 * @throws KUBERNETES
 */
export async function requireRights(
  kubectl: Kubectl,
  objects: readonly KubernetesObject[],
  makesNamespace: boolean,
  signal: AbortSignal,
): Promise<string[]> {
  const roles = ofKind<Role>(objects, 'Role');
  const grantsOf = (role: Role | undefined) => (role?.rules ?? []).flatMap(rightsOf);
  const replacing = objects.filter((object, place) => replaces(object, objects.slice(0, place)));
  const needed = [
    ...each(['create', 'get', 'list', 'delete'], makesNamespace ? ['namespaces'] : []),
    ...each(['create', 'get', 'list', 'delete'], objects.map(resourceOf)),
    ...each(['create', 'get', 'list', 'delete'], ['configmaps']),
    ...each(['list', 'delete'], ['persistentvolumeclaims']),
    ...each(['update'], replacing.map(resourceOf)),
    ...each(['list'], ['events']),
    ...grantsOf(named(roles, 'Role', RUNNER_ACCOUNT)).filter((right) => right !== EVICTION),
  ];
  const lacking = await lackingOf(kubectl, [...needed, ...roles.flatMap(grantsOf)], signal);
  const fatal = lacking.filter((right) => needed.includes(right));
  if (fatal.length > 0) throw refusalOf(kubectl, fatal);
  return roles.flatMap((role) => {
    const lost = grantsOf(role).filter((right) => lacking.includes(right));
    if (lost.length === 0) return [];
    role.rules = role
      .rules!.flatMap((rule) =>
        rule.verbs.flatMap((verb) =>
          rule.resources!.map((resource) => ({ ...rule, verbs: [verb], resources: [resource] })),
        ),
      )
      .filter((rule) => !rightsOf(rule).some((right) => lost.includes(right)));
    return role.metadata.name === RUNNER_ACCOUNT
      ? []
      : `${titleOf(role)} runs without what you may not grant: ${lost.join(', ')}`;
  });
}

function refusalOf({ context, namespace }: Kubectl, lacking: readonly Right[]): GamedayError {
  const byResource = Map.groupBy(lacking, (right) => right.split(' ')[1]);
  if (byResource.has('namespaces'))
    return new GamedayError(
      'KUBERNETES',
      `you may not create, list and delete namespaces in the context ${context}: name an empty namespace in which you have the role \`admin\`, with --namespace`,
    );
  const lines = [...byResource].map(
    ([resource, all]) => `  ${resource}: ${all.map((right) => right.split(' ')[0]).join(', ')}`,
  );
  return new GamedayError(
    'KUBERNETES',
    `you are missing permissions in the namespace ${namespace}: ask for the ones below, or for the role \`admin\`\n${lines.join('\n')}`,
  );
}

/** Returns the permissions that the user lacks, and that only some faults or series need. Creates nothing. */
export async function withheldIn(kubectl: Kubectl, signal: AbortSignal): Promise<Withheld[]> {
  const container = {
    name: 'main',
    image: STOCK_IMAGES.sidecar,
    securityContext: { capabilities: { add: ['NET_ADMIN'] } },
  };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: GAMEDAY }, spec: { containers: [container] } };
  const [lacking, objection] = await Promise.all([
    lackingOf(kubectl, [EVICTION, CADVISOR], signal),
    // A namespace that does not exist yet will get the level of Pod Security that the run needs.
    kubectl
      .run(['create', '--dry-run=server', '--filename=-'], { input: listOf([pod]), signal })
      .then(() => '', messageOf),
  ]);
  const all: (Withheld | false)[] = [
    /NET_ADMIN|capabilit/i.test(objection) && {
      faults: NAMESPACE_FAULTS,
      reason: `the namespace ${kubectl.namespace} forbids the capability NET_ADMIN: ask for the Pod Security level \`privileged\` there, or leave out --namespace`,
    },
    lacking.includes(EVICTION) && { faults: ['evict'], reason: `you lack the permission \`${EVICTION}\`` },
    lacking.includes(CADVISOR) && {
      faults: [],
      reason: `you lack the permission \`${CADVISOR}\`, so a run has no \`container_*\` series`,
    },
  ];
  return all.filter((withheld) => withheld !== false);
}
