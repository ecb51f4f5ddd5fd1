/** Tells the workloads on which the tested ones depend from the other workloads of a chart. */

import type { ConfigMap, Container, Probe, Secret, Service } from 'kubernetes-types/core/v1.d.ts';
import type { PodDisruptionBudget } from 'kubernetes-types/policy/v1.d.ts';
import type { Dependencies } from '../../model/dependencies.ts';
import { type KubernetesObject, ofKind, selects } from '../../model/kubernetes.ts';
import { runsCollector } from '../compose/collectors.ts';
import { whyToolByName } from '../compose/dependencies.ts';
import { hasBackingName, isBacking, takesNoLoad } from '../compose/roles.ts';
import { programOf } from '../compose/services.ts';
import { type Workload, workloadsBehind } from './workloads.ts';

/** Kubernetes needs a moment to act on the last failure of a probe. */
const REACTION_SECONDS = 3;

/** @param tested the names of the workloads that answer the load */
export function chartDependencies(
  objects: readonly KubernetesObject[],
  workloads: readonly Workload[],
  tested: readonly string[],
): Omit<Dependencies, 'targetOf'> {
  const named = (name: string) => workloads.find((workload) => workload.name === name);
  const servicesOf = (workload: Workload) =>
    ofKind<Service>(objects, 'Service').filter((service) => workloadsBehind(service, [workload]).length > 0);
  const hosts = new Map(workloads.map((workload) => [workload, hostsIn(workload, objects)]));
  const calls = (caller: Workload, called: Workload) =>
    caller !== called && servicesOf(called).some(({ metadata }) => hosts.get(caller)!.has(metadata.name));
  const callersOf = (called: Workload) => workloads.filter((each) => !whyTool(each) && calls(each, called));
  const whyNot = (workload: Workload): string | undefined => {
    const { name, template } = workload;
    if (tested.includes(name)) return 'it is the tested service';
    // An operator makes the Services of its pods.
    if (whyTool(workload) || template === undefined || callersOf(workload).length > 0) return whyTool(workload);
    if (servicesOf(workload).length === 0) return 'no Service leads to it';
    if (isBacking(asService(workload)) || hasBackingName(name)) return undefined;
    // A name may stand in the caller's code, or in a Secret that the chart lacks.
    return tested.some((each) => calls(workload, named(each)!)) ? 'it is a client of the tested service' : undefined;
  };
  const reasons = workloads.map((workload) => ({ name: workload.name, reason: whyNot(workload) }));
  const selectors = ofKind<PodDisruptionBudget>(objects, 'PodDisruptionBudget').flatMap(
    ({ spec }) => spec?.selector ?? [],
  );
  const isBudgeted = ({ template }: Workload) =>
    template && selectors.some((each) => selects(each, template.metadata?.labels));
  return {
    tested,
    names: reasons.filter(({ reason }) => reason === undefined).map(({ name }) => name),
    others: reasons.flatMap(({ name, reason }) => (reason === undefined ? [] : { name, reason })),
    budgeted: workloads.filter(isBudgeted).map(({ name }) => name),
    speaksHttp: (name) => !takesNoLoad(asService(named(name))),
    livenessMs(name) {
      const callers = workloads.filter((each) => tested.includes(each.name) || callersOf(named(name)!).includes(each));
      const probes = callers.flatMap(containersOf).flatMap(({ livenessProbe }) => livenessProbe ?? []);
      return 1000 * Math.max(0, ...probes.map(secondsToRestart));
    },
  };
}

function containersOf(workload: Workload | undefined): Container[] {
  return workload?.template?.spec.containers ?? [];
}

/** Returns the first container as Compose would describe it, for the tables of known programs. */
function asService(workload: Workload | undefined) {
  const [{ image, ports = [] } = {}] = containersOf(workload);
  return { image, expose: ports.map(({ containerPort }) => String(containerPort)) };
}

function whyTool(workload: Workload): string | undefined {
  const service = asService(workload);
  return runsCollector(service) ? 'it only monitors' : whyToolByName([workload.name, programOf(service)]);
}

/** Returns the words that may be names of hosts, in its variables and arguments, and in the ConfigMaps and Secrets that it names. */
function hostsIn(workload: Workload, objects: readonly KubernetesObject[]): Set<string> {
  const { containers = [], initContainers = [], volumes } = workload.template?.spec ?? {};
  const all = [...containers, ...initContainers];
  const references = JSON.stringify([
    volumes,
    all.map(({ env = [], envFrom }) => [env.map((each) => each.valueFrom), envFrom]),
  ]);
  const isNamed = ({ metadata }: KubernetesObject) => references.includes(`"${metadata.name}"`);
  const secrets = ofKind<Secret>(objects, 'Secret').filter(isNamed);
  const texts = [
    ...all.flatMap(({ env = [], command = [], args = [] }) => [...env.map(({ value }) => value), ...command, ...args]),
    ...ofKind<ConfigMap>(objects, 'ConfigMap')
      .filter(isNamed)
      .flatMap(({ data }) => Object.values(data ?? {})),
    ...secrets.flatMap(({ stringData }) => Object.values(stringData ?? {})),
    ...secrets.flatMap(({ data }) =>
      Object.values(data ?? {}).map((text) => String(Buffer.from(text ?? '', 'base64'))),
    ),
  ];
  // A word after a single slash is part of a path.
  return new Set(texts.join(' ').match(/(?<![\w-]|(?<!\/)\/)[\w-]+/g));
}

/** Returns how long the probe may have to fail until Kubernetes kills the container. The pod may have only just started. */
function secondsToRestart({
  initialDelaySeconds = 0,
  periodSeconds = 10,
  timeoutSeconds = 1,
  failureThreshold = 3,
}: Probe): number {
  return (
    initialDelaySeconds + failureThreshold * Math.max(periodSeconds, timeoutSeconds) + timeoutSeconds + REACTION_SECONDS
  );
}
