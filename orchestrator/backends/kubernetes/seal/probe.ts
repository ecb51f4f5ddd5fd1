/** Finds out whether the cluster enforces the seal, with a pod that is under the same policy as the application will be. */

import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { GamedayError } from '../../../model/error.ts';
import type { Named } from '../../../model/kubernetes.ts';
import type { Kubectl } from '../kubectl.ts';
import { serviceDomain } from '../pods/domain.ts';
import { RUN_LABEL } from '../types.ts';
import { DNS_PORT, FORBIDDEN_PORT } from './policies.ts';

const PROBE = 'gameday-probe';

/**
 * A port counts as closed only if the open one has answered before and after the attempt, so that neither a broken network nor a
 * busy machine passes for a seal. A new policy gets 15 s to come into force.
 */
const SCRIPT = `
const { setTimeout: delay } = require('node:timers/promises');
const reaches = (port) => new Promise((resolve) =>
  require('node:net').connect(port, process.argv[1], () => resolve(true)).on('error', () => resolve(false)));
const isOpen = () => Promise.race([reaches(${DNS_PORT}), delay(2000)]);
async function probe() {
  for (const end = Date.now() + 120000; !(await isOpen()); await delay(200)) if (Date.now() > end) return 'cut off';
  for (const end = Date.now() + 15000; Date.now() < end; ) {
    let leaks = false;
    reaches(${FORBIDDEN_PORT}).then((result) => { leaks = result; });
    await delay(1200);
    if ((await isOpen()) && !leaks) return 'sealed';
  }
  return 'open';
}
probe().then((result) => {
  const { readFileSync, writeSync } = require('node:fs');
  writeSync(1, JSON.stringify({ result, resolver: readFileSync('/etc/resolv.conf', 'utf8') }));
  process.exit();
});`;

/** @param runner the running pod, whose image and place the probe shares */
export function probePod({ metadata, spec, status }: Named<Pod>): Named<Pod> {
  const { containers, securityContext, imagePullSecrets, tolerations, nodeSelector } = spec!;
  const container = {
    name: 'main',
    image: containers[0]!.image,
    command: ['node', '--input-type=commonjs', '--eval', SCRIPT, status!.podIP!],
    securityContext: containers[0]!.securityContext,
    resources: { requests: { cpu: '10m', memory: '32Mi' }, limits: { cpu: '1', memory: '128Mi' } },
  };
  const labels = { [RUN_LABEL]: metadata.labels![RUN_LABEL]! };
  const own = { containers: [container], restartPolicy: 'Never', automountServiceAccountToken: false };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: PROBE, labels, ownerReferences: metadata.ownerReferences },
    spec: { ...own, securityContext, imagePullSecrets, tolerations, nodeSelector },
  };
}

/** Reads what the probe has found, and removes it. Throws KUBERNETES if it could not reach the runner. */
export async function probeResult(kubectl: Kubectl, signal: AbortSignal) {
  const { result, resolver } = JSON.parse(await kubectl.run(['logs', PROBE], { signal }));
  await kubectl.run(['delete', 'pod', PROBE], { signal });
  if (result === 'cut off')
    throw new GamedayError(
      'KUBERNETES',
      `pods cannot reach the runner, which is their DNS server, on port ${DNS_PORT}: see logs/pods.log, and look for a policy of the cluster that forbids it`,
    );
  return { isSealed: result === 'sealed', domain: serviceDomain(resolver) };
}
