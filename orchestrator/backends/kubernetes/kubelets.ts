/** Reads the series of a copy's containers from the kubelets. That needs the user's rights, since the runner has none beyond its namespace. */

import { setTimeout as delay } from 'node:timers/promises';
import { mapConcurrently } from '../../../basics/map_concurrently.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { hasCode } from '../../model/error.ts';
import type { Kubectl } from './kubectl.ts';

/** cAdvisor measures every 10 to 20 s. */
const POLL_MS = 5000;
const MACHINES_AT_ONCE = 4;
const SAMPLE = /^(container_\w+)\{(.*)\} (\S+)(?: (\d+))?$/;

/** Calls `take` with each new page until the signal aborts. A failure is told once. */
export async function followKubelets(
  kubectl: Kubectl,
  take: (page: string) => void,
  warn: (message: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const pageOf = async (machine: string) => {
    const page = await kubectl.run(['get', `--raw=/api/v1/nodes/${machine}/proxy/metrics/cadvisor`], { signal });
    return ofNamespace(page, kubectl.namespace, machine);
  };
  let hasWarned = false;
  for (let next = Promise.resolve(true); await next;) {
    next = delay(POLL_MS, true, { signal }).catch(() => false);
    try {
      const names = await kubectl.run(['get', 'pods', '--output=jsonpath={.items[*].spec.nodeName}'], { signal });
      take((await mapConcurrently([...new Set(names.match(/\S+/g))], MACHINES_AT_ONCE, pageOf)).join(''));
    } catch (error) {
      const isForbidden = hasCode(error, 'KUBERNETES') && error.details.reason === 'Forbidden';
      if (isForbidden) return warn('the run has no `container_*` series, since you may not `get nodes/proxy`');
      if (!hasWarned && !signal.aborted) warn(`could not read the \`container_*\` series: ${messageOf(error)}`);
      hasWarned = true;
    }
  }
}

/**
 * Keeps the samples of one namespace. Each is dated one poll later, which changes no rate: rules must not have passed its time
 * when it arrives.
 */
function ofNamespace(page: string, namespace: string, machine: string): string {
  const lines = page.split('\n').flatMap((line) => {
    const [, name, labels, value, time] = SAMPLE.exec(line) ?? [];
    if (!`,${labels}`.includes(`,namespace="${namespace}"`)) return [];
    return `${name}{${labels},instance="${machine}",node="${machine}"} ${value}${time ? ` ${Number(time) + POLL_MS}` : ''}\n`;
  });
  return lines.join('');
}
