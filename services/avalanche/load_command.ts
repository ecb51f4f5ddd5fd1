import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { programCommand } from '../../kit/node_command.ts';
import type { LoadRequest } from '../../kit/system.ts';

/** Of 7.4 KB each, which k6 holds about three times while it starts. */
const OPERATIONS_MAX = 100_000;

/** `prepareLoad` of `load.ts` in a process of its own: the Node that runs the orchestrator may be too old to sign with ML-DSA. */
export async function prepareLoad({ tools = {}, signal, ...load }: LoadRequest): Promise<Record<string, string>> {
  if (load.operations > OPERATIONS_MAX)
    throw new Error(
      `one k6 process would hold ${load.operations.toLocaleString('en')} signed transactions, and the limit is ${OPERATIONS_MAX.toLocaleString('en')}: set a shorter \`segment\` in \`load\`, or lower the rate or the duration`,
    );
  const program = join(import.meta.dirname, 'load_program.ts');
  const { command, arguments: words, environment } = programCommand(program, { load: JSON.stringify(load) }, { tools });
  const env = { ...process.env, ...environment };
  const { stdout } = await promisify(execFile)(command, [...words], { env, signal });
  return JSON.parse(stdout) as Record<string, string>;
}
