/** Runs Helm and kubectl without a cluster. */

import { execFile } from 'node:child_process';
import { devNull } from 'node:os';
import { promisify } from 'node:util';
import { obtain } from '../../../tools/obtain.ts';
import { createProgressRenderer } from '../../../tools/progress.ts';
import { GamedayError } from '../../model/error.ts';

const TIMEOUT_MS = 180_000;
const OUTPUT_BYTES_MAX = 2 ** 28;

export type Renderer = (words: readonly string[]) => Promise<string>;

/** Returns a function that resolves with the tool's output, or throws USAGE with its complaint. */
export async function rendererOf(tool: 'helm' | 'kubectl', signal?: AbortSignal): Promise<Renderer> {
  const progress = createProgressRenderer(process.stderr);
  const tools = await obtain([tool], {
    signal,
    onProgress: (line) => (line.step === 'ready' ? undefined : progress.onProgress(line)),
  }).finally(progress.end);
  // Without a kubeconfig, neither a template's `lookup` nor a wrapper of the tool can reach a cluster.
  const env = { ...process.env, KUBECONFIG: devNull };
  const options = { env, signal, timeout: TIMEOUT_MS, maxBuffer: OUTPUT_BYTES_MAX };
  return async (words) => {
    try {
      return (await promisify(execFile)(tools.get(tool)!.path, words, options)).stdout;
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
