/** The objects of a run: a harmless copy of the overlay, at the scenario's size and ready for its faults. */

import type { StatefulSet } from 'kubernetes-types/apps/v1.d.ts';
import { plannedOperations } from '../../../loadtests/profiles.ts';
import { workloadsOf } from '../../inputs/kubernetes/workloads.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { GamedayError } from '../../model/error.ts';
import { type KubernetesObject, named, quantityOf, templateOf } from '../../model/kubernetes.ts';
import type { LoadPlan } from '../../model/scenario.ts';
import { type Copy, copyOf } from './copy/objects.ts';
import { setSizes, sizeOf, sizeVariables } from './layout.ts';
import type { WithChart } from './manifest.ts';
import type { Overlay } from './overlay.ts';
import { isOfRunner, type RunnerSettings } from './runner_objects.ts';
import { equip } from './sidecar.ts';
import { memberServices, slotsOf } from './slots.ts';
import { STOCK_IMAGES } from './stock_images.ts';
import { GAMEDAY, WORKLOAD_LABEL } from './types.ts';

/** With this annotation, the volumes of a StatefulSet are enlarged to hold all operations of the load. */
const BYTES_PER_OPERATION = 'gameday/bytes-per-operation';

export interface RunSettings extends RunnerSettings {
  /** Variables of the Secret `gameday`. */
  readonly secrets: Readonly<Record<string, string>>;
  /** See `CopySettings`. */
  readonly isPrepared: boolean;
  /** Changes the objects before they are copied, and may add some. */
  readonly prepare?: ((objects: KubernetesObject[]) => void) | undefined;
}

/** Throws USAGE if the overlay does not fit the scenario. */
export function runCopy(overlay: Overlay, loaded: LoadedScenario, settings: RunSettings): Copy {
  const { scenario } = loaded;
  const manifest: WithChart = loaded.manifest;
  const { namespace, mark, image, isPrepared } = settings;
  const { operated = [], secrets, configMaps } = manifest.kubernetes ?? {};
  const objects = structuredClone(overlay.objects.filter((object) => !isOfRunner(object)));
  const slots = slotsOf(manifest, sizeOf(scenario), '');
  if (manifest.chart === undefined) resize(objects, loaded);
  else objects.push(...memberServices(slots));
  setVariables(objects, 'ConfigMap', 'data', sizeVariables(manifest, sizeOf(scenario)));
  setVariables(objects, 'Secret', 'stringData', settings.secrets);
  for (const { object, replicas, template } of workloadsOf(objects))
    if (template && object.kind !== 'Pod' && object.kind !== 'DaemonSet')
      (object as StatefulSet).spec!.replicas = replicas;
  settings.prepare?.(objects);
  const copy = copyOf(objects, {
    namespace,
    homeNamespace: overlay.namespace,
    mark,
    operated,
    secrets,
    configMaps,
    isPrepared,
  });
  for (const object of copy.stages.flat()) replacePlaceholder(object, image);
  for (const { name, template } of workloadsOf(copy.stages.flat())) {
    if (template === undefined) continue;
    template.metadata = { ...template.metadata, labels: { ...template.metadata?.labels, [WORKLOAD_LABEL]: name } };
    equip(template.spec, name, scenario, slots, image ?? STOCK_IMAGES.sidecar);
  }
  return copy;
}

function resize(objects: readonly KubernetesObject[], { manifest, scenario }: LoadedScenario): void {
  for (const [name, replicas] of setSizes(manifest, sizeOf(scenario))) {
    const set = named<StatefulSet>(objects, 'StatefulSet', name);
    if (set === undefined)
      throw new GamedayError('USAGE', `the overlay does not match ${manifest.name}: it has no StatefulSet ${name}`);
    set.spec!.replicas = replicas;
    const bytes = operationsOf(scenario.load) * Number(set.metadata.annotations?.[BYTES_PER_OPERATION] ?? 0);
    for (const { spec } of set.spec!.volumeClaimTemplates ?? []) enlarge(spec!.resources!.requests!, bytes);
  }
}

/** Returns 0 if the number is not known beforehand. */
function operationsOf({ own, clients, closed, profile, ratePerSecond, durationMs }: LoadPlan): number {
  if (own !== undefined || clients !== undefined) return 0;
  return closed?.count ?? plannedOperations({ profile, ratePerSecond, durationSeconds: durationMs / 1000 });
}

function enlarge(requests: Record<string, string>, bytes: number): void {
  if (bytes > quantityOf(requests.storage!)) requests.storage = `${Math.ceil(bytes / 2 ** 30)}Gi`;
}

function setVariables(objects: KubernetesObject[], kind: string, field: string, variables: object): void {
  if (!named(objects, kind, GAMEDAY)) objects.push({ apiVersion: 'v1', kind, metadata: { name: GAMEDAY } });
  const object = named<Record<string, object | undefined>>(objects, kind, GAMEDAY)!;
  object[field] = { ...object[field], ...variables };
}

/** The nodes of Gameday's own systems run its image. */
function replacePlaceholder(object: KubernetesObject, image: string | undefined): void {
  const { containers = [], initContainers } = templateOf(object)?.spec ?? {};
  for (const container of [...containers, ...(initContainers ?? [])].filter((each) => each.image === GAMEDAY)) {
    if (image === undefined)
      throw new GamedayError(
        'USAGE',
        `${object.metadata.name} runs Gameday's own image: build deploy/Dockerfile in a clone, push it to a registry that the cluster can reach, and name it with --image or GAMEDAY_IMAGE`,
      );
    container.image = image;
  }
}

/** The number of pods that the objects keep running. */
export function podCount(objects: readonly KubernetesObject[], operated?: readonly string[]): number {
  return workloadsOf(objects, operated).reduce((sum, { replicas }) => sum + replicas, 0);
}
