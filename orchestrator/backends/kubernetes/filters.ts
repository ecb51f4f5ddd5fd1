/** Obtains the link filter for the machines of a cluster. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { LINK_FILTER, obtainOwnProgram } from '../../../tools/programs/obtain.ts';
import type { RunOptions } from '../../context/options.ts';
import type { Kubectl } from './kubectl.ts';
import type { Order } from './order.ts';

/** These are taken if the user may not list the nodes. */
const USUAL_ARCHITECTURES = ['amd64', 'arm64'];

export async function obtainFilters(
  kubectl: Kubectl,
  { signal, emit }: Pick<RunOptions, 'signal' | 'emit'>,
): Promise<Order['filters']> {
  const words = ['get', 'nodes', '--output=jsonpath={.items[*].status.nodeInfo.architecture}'];
  const listed = (await kubectl.run(words, { signal }).catch(() => '')).match(/\w+/g);
  const filters: Record<string, string> = {};
  for (const architecture of new Set(listed ?? USUAL_ARCHITECTURES)) {
    const { name, folder } = await obtainOwnProgram(LINK_FILTER, architecture, {
      signal,
      onProgress: (progress) => emit({ type: 'tool', progress }),
    });
    filters[architecture] = gzipSync(await readFile(join(folder, name))).toString('base64');
  }
  return filters;
}
