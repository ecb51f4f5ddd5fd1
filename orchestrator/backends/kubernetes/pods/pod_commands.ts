/** Runs commands in a pod: signals from its sidecar, and the manifest's `setUpCluster` in its own container. */

import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { NodeCommand } from '../../../../api/system.ts';
import { mask } from '../../../../basics/secrets/mask.ts';
import { withTimeLimit } from '../../../../basics/time_limit.ts';
import type { Shell } from '../../../members/member.ts';
import { shellWord } from '../../../model/shell_word.ts';
import { causeIn } from '../../../programs/process/log_cause.ts';
import { GAMEDAY } from '../types.ts';
import type { Api } from './api.ts';

const DIRECTORY_IN_POD = '/tmp/gameday-set-up';
const SIGNAL_MS_MAX = 30_000;

/**
 * Defines `others`, which prints the processes of the pod's other containers whose state does not match a pattern. Process 1 only
 * holds the pod's namespaces.
 */
const OTHERS = `own=$(cat /proc/self/cgroup)
others() {
  for each in /proc/[0-9]*; do
    [ $each != /proc/1 ] && group=$(cat $each/cgroup) && read -r stat <$each/stat || continue
    case \${stat##*) } in $1*) ;; *) [ "$group" = "$own" ] || echo \${each#/proc/}; esac
  done 2>/dev/null
}`;

/** A process may fork while the others are stopped, so this goes on until none is left. */
const STOP = `[ -n "$(others '[ZX]')" ] || { echo 'it has no running process' >&2; exit 1; }
tries=0
while left=$(others '[TZX]') && [ -n "$left" ]; do
  [ $((tries += 1)) -le 100 ] || { kill -STOP $left; echo "process $left keeps running" >&2; exit 1; }
  kill -STOP $left 2>/dev/null; sleep 0.02
done`;

const signalAll = (signal: string) => `kill -${signal} $(others '[ZX]') 2>/dev/null; true`;

/** Stops all processes of the pod, whatever its images have. Rejects if one does not stop. */
export function pausePod(api: Api, pod: string): Promise<void> {
  return inSidecar(api, pod, STOP);
}

export function resumePod(api: Api, pod: string): Promise<void> {
  return inSidecar(api, pod, signalAll('CONT'));
}

/** Stops the processes, waits for `meanwhile`, and kills them. It takes one `exec`, since each can take seconds to begin. */
export async function killPod(api: Api, pod: string, meanwhile: () => Promise<unknown>): Promise<void> {
  const script = `${OTHERS}\n${STOP}\necho; read -r _\n${signalAll('KILL')}`;
  const execution = await api.exec(pod, GAMEDAY, ['sh', '-c', script], AbortSignal.timeout(SIGNAL_MS_MAX));
  const isStopped = await Promise.race([once(execution.stdout, 'data'), execution.exitCode.then(() => false)]);
  try {
    if (!isStopped) throw new Error(`could not stop the pod ${pod}: ${(await text(execution.stderr)).trim()}`);
    await meanwhile();
  } finally {
    execution.stdin.end('\n');
  }
  await execution.exitCode;
}

async function inSidecar(api: Api, pod: string, script: string): Promise<void> {
  const limit = AbortSignal.timeout(SIGNAL_MS_MAX);
  const { code, output } = await runScript(api, pod, GAMEDAY, `${OTHERS}\n${script}`, limit);
  if (code !== 0) throw new Error(`could not signal the processes of the pod ${pod}: ${output.trim()}`);
}

/** @param directory where the commands expect their `files` */
export function podShell(api: Api, pod: string, container: string, directory: string): Shell {
  return async (commands, { logFile, withinSeconds, signal, failure }) => {
    for (const step of commands) {
      const limited = withTimeLimit(signal, withinSeconds * 1000);
      const script = scriptOf(step, directory).replaceAll(directory, DIRECTORY_IN_POD);
      const { code, output } = await runScript(api, pod, container, script, limited);
      appendFileSync(logFile, `[gameday] set-up: ${shellWord(step.command)}\n${mask(output, 'values')}`);
      signal.throwIfAborted();
      if (code === 0) continue;
      const how = limited.aborted ? `did not finish within ${withinSeconds} s` : `exited with code ${code}`;
      const cause = causeIn(output);
      throw failure(`${step.command} ${how} in the pod ${pod}${cause ? `: ${cause}` : ''}`, limited.aborted);
    }
  };
}

/** The script goes through stdin, because the cluster may log the arguments of `exec`. */
export async function runScript(api: Api, pod: string, container: string, script: string, signal: AbortSignal) {
  const execution = await api.exec(pod, container, ['sh'], signal);
  execution.stdin.end(`${script}\nexit\n`);
  const [code, ...output] = await Promise.all([execution.exitCode, text(execution.stdout), text(execution.stderr)]);
  return { code, output: output.join('') };
}

function scriptOf({ command, arguments: words, environment, files = {} }: NodeCommand, directory: string): string {
  const line = (...all: string[]) => all.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ');
  const writes = Object.entries(files).flatMap(([name, content]) => [
    line('mkdir', '-p', dirname(join(directory, name))),
    `${line('printf', '%s', content)} >${line(join(directory, name))}`,
  ]);
  const variables = Object.entries(environment).map((pair) => pair.join('='));
  const last = `${line('exec', 'env', ...variables, command, ...words)} </dev/null`;
  return ['set -e', 'exec 2>&1', ...writes, last].join('\n');
}
