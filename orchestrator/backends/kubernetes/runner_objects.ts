/** The runner's pod and its rights. The pod is made of stock images, and waits until Gameday's code has arrived. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Container } from 'kubernetes-types/core/v1.d.ts';
import { parseAllDocuments } from 'yaml';
import { MODULE_ENDING, PROJECT_ROOT } from '../../../basics/installation.ts';
import { type KubernetesObject, type Named, named, type PodTemplate } from '../../model/kubernetes.ts';
import { adopt } from './copy/objects.ts';
import { WORK } from './order.ts';
import type { Goal } from './rollout.ts';
import { STOCK_IMAGES } from './stock_images.ts';
import { ACCOUNT_FOLDER, GAMEDAY, isRunner, LOCK, ROLE_LABEL, RUNNER, RUNNER_ACCOUNT } from './types.ts';

type Template = Named<{ template: PodTemplate }>;

export interface RunnerSettings {
  readonly namespace: string;
  /** The value of `RUN_LABEL`. */
  readonly mark: string;
  /** An image with Node, k6 and Prometheus, in place of the stock ones. */
  readonly image: string | undefined;
}

/** If no code has arrived after an hour, the command's machine has died. */
const START = `end=$(($(date +%s) + 3600))
until [ -d /work/${WORK.files} ]; do
  [ $(date +%s) -lt $end ] || NODE_EXTRA_CA_CERTS=${ACCOUNT_FOLDER}/ca.crt exec node --input-type=module --eval "$1"
  sleep 0.2
done
exec node "$0" /work`;
/** The runner may delete one of the two: see `Claim`. */
const REMOVE_RUN = `const read = (name) => fs.readFileSync('${ACCOUNT_FOLDER}/' + name, 'utf8');
const request = { method: 'DELETE', headers: { authorization: 'Bearer ' + read('token') } };
for (const path of ['', '/configmaps/${LOCK}'])
  await fetch('https://kubernetes.default.svc/api/v1/namespaces/' + read('namespace') + path, request);`;

export const RUNNER_IS_READY: Goal = { pods: 1, jobs: [], isAwaited: isRunner, progress: 'starting the runner' };

/** Returns where a program of `pods/` is in the runner. */
export function programInRunner(name: string): string {
  return join('/work', WORK.files, import.meta.dirname, 'pods', name + MODULE_ENDING);
}

export function isOfRunner({ kind, metadata: { name } }: KubernetesObject): boolean {
  return kind === 'PodTemplate' ? name === RUNNER : name === RUNNER_ACCOUNT;
}

/** @param overlay may have a PodTemplate for the runner, such as a larger one */
export function runnerObjects(overlay: readonly KubernetesObject[], settings: RunnerSettings): KubernetesObject[] {
  const text = readFileSync(join(PROJECT_ROOT, 'deploy/kubernetes/base/runner.yaml'), 'utf8');
  const own = parseAllDocuments(text).map((document) => document.toJS() as KubernetesObject);
  const { template } = structuredClone(named([...overlay, ...own], 'PodTemplate', RUNNER) as Template);
  const objects = [...own.filter(({ kind }) => kind !== 'PodTemplate'), podOf(template, settings.image)];
  for (const object of objects) adopt(object, settings);
  return objects;
}

function podOf({ metadata, spec }: PodTemplate, image: string | undefined): Named<PodTemplate> {
  const main = spec.containers[0]!;
  main.command = ['sh', '-c', START, programInRunner('runner_main'), REMOVE_RUN];
  if (main.image === GAMEDAY) main.image = image ?? STOCK_IMAGES.node;
  if (main.image === STOCK_IMAGES.node) spec.initContainers = [copier('k6', main), copier('prometheus', main)];
  const labels = { ...metadata?.labels, [ROLE_LABEL]: RUNNER };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, labels, name: RUNNER },
    spec: { ...spec, serviceAccountName: RUNNER_ACCOUNT },
  };
}

/** Takes a program out of its stock image. */
function copier(name: 'k6' | 'prometheus', { securityContext, resources, volumeMounts }: Container): Container {
  const script = `mkdir -p /work/${WORK.programs} && cp "$(command -v ${name})" /work/${WORK.programs}`;
  return { name, image: STOCK_IMAGES[name], command: ['sh', '-c', script], securityContext, resources, volumeMounts };
}
