import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { programCommand } from '../../kit/node_command.ts';
import type { LoadRequest } from '../../kit/system.ts';

/** `prepareLoad` of `load.ts` in a process of its own: the Node that runs the orchestrator may be too old to sign with ML-DSA. */
export async function prepareLoad({ tools = {}, ...load }: LoadRequest): Promise<Record<string, string>> {
  const program = join(import.meta.dirname, 'load_program.ts');
  const { command, arguments: words, environment } = programCommand(program, { load: JSON.stringify(load) }, { tools });
  const env = { ...process.env, ...environment };
  const { stdout } = await promisify(execFile)(command, [...words], { env });
  return JSON.parse(stdout) as Record<string, string>;
}
