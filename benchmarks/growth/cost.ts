/** Runs a command of Gameday, and follows its processes in Linux's `/proc`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { EXIT } from '../../orchestrator/model/exit_code.ts';
import { cpuSecondsOf } from '../kv/process_usage.ts';

/** A process' last moments are not seen. */
const LOOK_MS = 20;
const VERDICT_CODES: readonly unknown[] = [EXIT.pass, EXIT.fail, EXIT.inconclusive];

/** Of several processes of one program, the times are added and the memory is that of the largest. k6 is left out. */
export interface Cost {
  readonly seconds: number;
  readonly cpu_seconds: number;
  readonly memory_bytes: number;
  readonly prometheus_cpu_seconds: number;
  readonly prometheus_memory_bytes: number;
}

export interface Command {
  /** Those of `node`. */
  readonly arguments: readonly string[];
  readonly workingDirectory: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly signal: AbortSignal;
  /** The cost is counted until the command prints this. */
  readonly until?: string;
}

/** Rejects unless the command ends with the exit code of a verdict. */
export async function costOf(command: Command): Promise<Cost> {
  const { workingDirectory: cwd, environment, signal, until } = command;
  const begunMs = performance.now();
  const env = { ...process.env, ...environment };
  const child = spawn(process.execPath, command.arguments, { cwd, env, signal, stdio: ['ignore', 'ignore', 'pipe'] });
  const seen = new Map<number, Usage>();
  const look = () => {
    for (const usage of usagesFrom(child.pid!)) seen.set(usage.pid, usage);
  };
  const soFar = () => costFrom([...seen.values()], (performance.now() - begunMs) / 1000);
  const timer = setInterval(look, LOOK_MS);
  let cost: Cost | undefined;
  let printed = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    printed += text;
    if (until === undefined || cost !== undefined || !printed.includes(until)) return;
    look();
    cost = soFar();
  });
  const [code] = await once(child, 'close').finally(() => clearInterval(timer));
  if (until === undefined) cost = soFar();
  if (cost !== undefined && VERDICT_CODES.includes(code)) return cost;
  throw new Error(`${command.arguments.join(' ')} failed (exit code ${code}):\n${printed}`);
}

interface Usage {
  readonly pid: number;
  readonly name: string;
  readonly cpuSeconds: number;
  readonly peakBytes: number;
}

function costFrom(usages: readonly Usage[], seconds: number): Cost {
  const prometheus = usages.filter(({ name }) => name === 'prometheus');
  const own = usages.filter(({ name }) => name !== 'prometheus' && name !== 'k6');
  const time = (some: readonly Usage[]) => some.reduce((sum, { cpuSeconds }) => sum + cpuSeconds, 0);
  const memory = (some: readonly Usage[]) => Math.max(0, ...some.map(({ peakBytes }) => peakBytes));
  return {
    seconds,
    cpu_seconds: time(own),
    memory_bytes: memory(own),
    prometheus_cpu_seconds: time(prometheus),
    prometheus_memory_bytes: memory(prometheus),
  };
}

/** The process and its descendants. Nothing of one that has ended. */
function usagesFrom(pid: number): Usage[] {
  const read = (file: string) => readFileSync(`/proc/${pid}/${file}`, 'utf8');
  try {
    const status = read('status');
    const name = /^Name:\s+(.*)$/m.exec(status)![1]!;
    const peakBytes = 1024 * Number(/^VmHWM:\s+(\d+)/m.exec(status)![1]);
    const children = read(`task/${pid}/children`).match(/\d+/g) ?? [];
    const usage = { pid, name, peakBytes, cpuSeconds: cpuSecondsOf([pid]) };
    return [usage, ...children.map(Number).flatMap(usagesFrom)];
  } catch {
    return [];
  }
}
