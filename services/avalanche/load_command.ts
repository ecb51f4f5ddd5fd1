import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { LoadRequest } from '../../api/system.ts';
import { memoryLimitBytes } from '../../basics/memory_limit.ts';
import { programCommand } from '../../basics/program_command.ts';

/** A signed transaction has 7.4 KB, and k6 holds it about three times while it starts. */
const BYTES_EACH = 22_000;

/** `prepareLoad` of `load.ts` in a process of its own, so that signing holds up neither the run nor the nodes. */
export async function prepareLoad({ signal, ...load }: LoadRequest): Promise<Record<string, string>> {
  // One k6 process takes what fits a third of the memory, and 100,000 transactions on any machine.
  const operationsMax = Math.max(100_000, Math.floor(memoryLimitBytes() / 3 / BYTES_EACH));
  if (load.operations > operationsMax)
    throw new Error(
      `one k6 process would hold ${load.operations.toLocaleString('en')} signed transactions, and the limit on this machine is ${operationsMax.toLocaleString('en')}: set a shorter \`segment\` in \`load\`, or lower the rate or the duration`,
    );
  const program = join(import.meta.dirname, 'load_program.ts');
  const { command, arguments: words, environment } = programCommand(program, { load: JSON.stringify(load) });
  const env = { ...process.env, ...environment };
  const { stdout } = await promisify(execFile)(command, [...words], { env, signal });
  return JSON.parse(stdout) as Record<string, string>;
}
