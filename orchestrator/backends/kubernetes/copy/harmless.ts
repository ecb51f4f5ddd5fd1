/** Takes from an object what would act outside its namespace. Each function changes its argument. */

import type { PersistentVolumeClaim, PodSpec, Service, Volume } from 'kubernetes-types/core/v1.d.ts';
import type { Role } from 'kubernetes-types/rbac/v1.d.ts';
import { type KubernetesObject, templateOf } from '../../../model/kubernetes.ts';

/** Is told each thing that is removed, such as `hostPort`. */
export type Removed = (what: string) => void;

const SERVICE_FIELDS =
  /^(ports|selector|sessionAffinity.*|publishNotReady.*|internalTraffic.*|trafficDis.*|ipFamil.*)$/;
const OWN_VOLUMES = /^(name|emptyDir|configMap|secret|projected|downwardAPI|image|ephemeral|persistentVolumeClaim)$/;
/** A path of the machine that holds no data of the application, and may be a file. */
const SYSTEM_PATH = /^\/(etc|proc|sys|dev|run|usr|lib|var\/run)(\/|$)/;
/** Those that Pod Security's level `baseline` allows. */
const CAPABILITIES =
  /^(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|SET(FCAP|GID|PCAP|UID)|SYS_CHROOT)$/;
const READING = ['get', 'list', 'watch'];
/** What leader election and the like write. None of it starts a pod, opens the network or grants a right. */
const WRITABLE = ['configmaps', 'secrets', 'leases', 'events', 'endpoints'];

export function makeHarmless(object: KubernetesObject, removed: Removed): void {
  const template = templateOf(object);
  if (template !== undefined) confinePod(template.spec, removed);
  if (object.kind === 'Service') confineService(object as Service, removed);
  if (object.kind === 'Role') confineRole(object as Role, removed);
  for (const { spec } of claimsOf(object)) {
    remove(spec, ['volumeName', 'selector', 'dataSource', 'dataSourceRef'], removed);
    // An empty class asks for a volume that exists.
    if (spec?.storageClassName === '') delete spec.storageClassName;
  }
}

/** Returns the object if it is a claim, and otherwise its templates of claims. */
export function claimsOf(object: KubernetesObject): PersistentVolumeClaim[] {
  if (object.kind === 'PersistentVolumeClaim') return [object as PersistentVolumeClaim];
  const { spec } = object as { spec?: { volumeClaimTemplates?: PersistentVolumeClaim[] } };
  const volumes = templateOf(object)?.spec.volumes ?? [];
  const ephemeral = volumes.flatMap((volume) => volume.ephemeral?.volumeClaimTemplate ?? []);
  return [...(spec?.volumeClaimTemplates ?? []), ...ephemeral];
}

function remove<T extends object>(from: T | undefined, fields: readonly (keyof T & string)[], removed: Removed): void {
  for (const field of fields) {
    if (from?.[field]) removed(field);
    delete from?.[field];
  }
}

function confineService({ spec = {} }: Service, removed: Removed): void {
  if ((spec.type ?? 'ClusterIP') !== 'ClusterIP') removed(`the type ${spec.type}`);
  delete spec.type;
  const isKept = (field: string) => SERVICE_FIELDS.test(field) || (field === 'clusterIP' && spec.clusterIP === 'None');
  remove(spec, Object.keys(spec).filter((field) => !isKept(field)) as (keyof typeof spec)[], removed);
  for (const port of spec.ports ?? []) remove(port, ['nodePort'], removed);
}

function confineRole(role: Role, removed: Removed): void {
  role.rules = (role.rules ?? []).flatMap((rule) =>
    (rule.resources ?? []).flatMap((resource) => {
      if (WRITABLE.includes(resource)) return { ...rule, resources: [resource] };
      // Databases mark their leader with a label on its pod.
      const harmless =
        resource === 'pods' ? [...READING, 'patch'] : /exec|attach|proxy|portf/.test(resource) ? [] : READING;
      const verbs = harmless.filter((verb) => rule.verbs.includes(verb) || rule.verbs.includes('*'));
      if (rule.verbs.some((verb) => !harmless.includes(verb))) removed(`the right to change ${resource}`);
      return verbs.length > 0 ? { ...rule, resources: [resource], verbs } : [];
    }),
  );
}

function confinePod(pod: PodSpec, removed: Removed): void {
  remove(pod, ['hostNetwork', 'hostPID', 'hostIPC', 'nodeName', 'priorityClassName', 'priority'], removed);
  delete pod.preemptionPolicy;
  // Such a container tunes the machine, and would fail without its privilege.
  const tuners = pod.initContainers?.filter((each) => each.securityContext?.privileged && !each.restartPolicy);
  for (const tuner of tuners ?? []) {
    pod.initContainers!.splice(pod.initContainers!.indexOf(tuner), 1);
    removed(`the privileged init container ${tuner.name}`);
  }
  const unmounted = (pod.volumes ?? []).filter(isOfTheSystem).map(({ name }) => name);
  for (const container of [...(pod.initContainers ?? []), ...pod.containers]) {
    for (const port of container.ports ?? []) remove(port, ['hostPort', 'hostIP'], removed);
    remove(container.securityContext, ['privileged', 'procMount', 'windowsOptions'], removed);
    const { capabilities } = container.securityContext ?? {};
    for (const name of capabilities?.add ?? []) if (!CAPABILITIES.test(name)) removed(`the capability ${name}`);
    if (capabilities?.add) capabilities.add = capabilities.add.filter((name) => CAPABILITIES.test(name));
    if (container.volumeMounts)
      container.volumeMounts = container.volumeMounts.filter(({ name }) => !unmounted.includes(name));
    for (const mount of container.volumeMounts ?? []) delete mount.mountPropagation;
  }
  for (const [place, volume] of (pod.volumes ?? []).entries()) {
    const type = Object.keys(volume).find((field) => !OWN_VOLUMES.test(field));
    if (type === undefined) continue;
    pod.volumes![place] = { name: volume.name, emptyDir: {} };
    removed(`the content of the ${type} volume ${volume.name}`);
  }
  // An anti-affinity to other namespaces would keep the real pods off the machines of the copy.
  for (const affinity of [pod.affinity?.podAffinity, pod.affinity?.podAntiAffinity]) {
    const preferred = affinity?.preferredDuringSchedulingIgnoredDuringExecution?.map((each) => each.podAffinityTerm);
    for (const term of [...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []), ...(preferred ?? [])])
      remove(term, ['namespaces', 'namespaceSelector'], () => undefined);
  }
}

/** An empty folder cannot stand in for such a volume, so the container gets no mount for it. */
function isOfTheSystem({ hostPath }: Volume): boolean {
  return !!hostPath && (SYSTEM_PATH.test(hostPath.path) || /File|Socket|Device/.test(hostPath.type ?? ''));
}
