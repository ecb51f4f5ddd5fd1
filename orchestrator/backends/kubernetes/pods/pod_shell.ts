/** Runs the commands of `setUpCluster` in a member's pod, whose image has the system's programs. */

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
import type { Kubectl } from '../kubectl.ts';

const DIRECTORY_IN_POD = '/tmp/gameday-set-up';

/** @param directory where the commands expect their `files` */
export function podShell(kubectl: Kubectl, pod: string, directory: string): Shell {
  return async (commands, { logFile, withinSeconds, signal, failure }) => {
    for (const step of commands) {
      const limited = withTimeLimit(signal, withinSeconds * 1000);
      // The script goes through stdin, because the cluster may log the arguments of `exec`.
      const child = kubectl.spawn(['exec', '--stdin', pod, '--', 'sh', '-e'], limited);
      child.stdin.end(scriptOf(step, directory).replaceAll(directory, DIRECTORY_IN_POD));
      const closed = once(child, 'close').catch(() => undefined);
      const [output, complaint] = await Promise.all([text(child.stdout), text(child.stderr), closed]);
      appendFileSync(logFile, `[gameday] set-up: ${shellWord(step.command)}\n${mask(output + complaint, 'values')}`);
      signal.throwIfAborted();
      if (child.exitCode === 0) continue;
      const how = limited.aborted ? `did not end within ${withinSeconds} s` : `exited with code ${child.exitCode}`;
      const cause = causeIn(output || complaint);
      throw failure(`${step.command} ${how} in the pod ${pod}${cause ? `: ${cause}` : ''}`, limited.aborted);
    }
  };
}

function scriptOf({ command, arguments: words, environment, files = {} }: NodeCommand, directory: string): string {
  const line = (...all: string[]) => all.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ');
  const writes = Object.entries(files).flatMap(([name, content]) => [
    line('mkdir', '-p', dirname(join(directory, name))),
    `${line('printf', '%s', content)} >${line(join(directory, name))}`,
  ]);
  const variables = Object.entries(environment).map((pair) => pair.join('='));
  return ['exec 2>&1', ...writes, `${line('exec', 'env', ...variables, command, ...words)} </dev/null\n`].join('\n');
}
