/** Runs Helm and kubectl without a cluster. */

import { execFile } from 'node:child_process';
import { devNull } from 'node:os';
import { promisify } from 'node:util';
import { type ObtainOptions, obtain } from '../../../tools/obtain.ts';
import { GamedayError } from '../../model/error.ts';

const TIMEOUT_MS = 180_000;
const OUTPUT_BYTES_MAX = 2 ** 28;

export type Renderer = (words: readonly string[]) => Promise<string>;

/** The path of each tool. `init` renders many times, and asking a tool for its version takes as long as that. */
const paths = new Map<string, string>();

/** Returns a function that resolves with the tool's output, or throws USAGE with its complaint. */
export async function rendererOf(tool: 'helm' | 'kubectl', obtaining: ObtainOptions): Promise<Renderer> {
  const { signal } = obtaining;
  if (!paths.has(tool)) paths.set(tool, (await obtain([tool], obtaining)).get(tool)!.path);
  // Without a kubeconfig, neither a template's `lookup` nor a wrapper of the tool can reach a cluster.
  const env = { ...process.env, KUBECONFIG: devNull };
  const options = { env, signal, timeout: TIMEOUT_MS, maxBuffer: OUTPUT_BYTES_MAX };
  return async (words) => {
    try {
      return (await promisify(execFile)(paths.get(tool)!, words, options)).stdout;
    } catch (error) {
      signal?.throwIfAborted();
      const { stderr = '', killed, message } = error as Error & { stderr?: string; killed?: boolean };
      const complaint = stderr
        .slice(Math.max(stderr.search(/^error: /im), 0))
        .replace(/^error: |^Use --debug.*/gim, '');
      throw new GamedayError(
        'USAGE',
        killed ? `${tool} did not end within ${TIMEOUT_MS / 1000} s` : complaint.trim() || message,
      );
    }
  };
}
