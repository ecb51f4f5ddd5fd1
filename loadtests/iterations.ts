/**
 * Sees whether a script's function reaches its end. k6 counts an iteration also if the function threw, if its promise was
 * rejected, or if it waits for one that nothing will settle. `orchestrator/programs/k6/entry.ts` and `gate.ts` load this.
 */
import execution from 'k6/execution';
import { Counter } from 'k6/metrics';
import type { Options } from 'k6/options';
import { FIRST_TAG, SECOND_TAG, TAGGED_VARIABLE } from './step_tags.ts';

export type Step = (data?: unknown) => unknown;
export type Script = { readonly options?: Options } & Readonly<Record<string, Step | undefined>>;

/** `orchestrator/verdict/k6_output.ts` has the same name. */
const completed = new Counter('gameday_iterations_completed');
const tagged = JSON.parse(__ENV[TAGGED_VARIABLE] ?? '[]') as string[];
let iterations = 0;

/** The default export of a CommonJS module is the object with all its exports. */
export function functionOf(script: Script, name = 'default'): Step | undefined {
  return (typeof script.default === 'object' ? (script.default as Script | null) : script)?.[name];
}

/** Calls `ended` when the function has returned or thrown, or its promise is settled. It is not called if k6 interrupts. */
export function follow(step: Step, data: unknown, ended: (isCompleted: boolean) => void): unknown {
  const fail = (error: unknown) => {
    ended(false);
    throw error;
  };
  let result: unknown;
  try {
    result = step(data);
  } catch (error) {
    fail(error);
  }
  return result instanceof Promise ? result.then(() => ended(true), fail) : ended(true);
}

function complete(step: Step, data: unknown): unknown {
  // k6's summary leaves out a metric without a sample.
  if (iterations === 0) completed.add(0);
  iterations += 1;
  // A user keeps its tags.
  if (iterations <= 3 && tagged.length > 0 && tagged.includes(execution.scenario.name)) {
    execution.vu.metrics.tags[FIRST_TAG] = String(iterations === 1);
    execution.vu.metrics.tags[SECOND_TAG] = String(iterations === 2);
  }
  return follow(step, data, (isCompleted) => isCompleted && completed.add(1));
}

/** Returns what the wrapper exports. A function that the script lacks stays missing, so that k6 refuses the script. */
export function counted(script: Script, options: Options = {}) {
  const main = functionOf(script);
  // A module's exports have fixed names, so one function serves all scenarios with `exec`.
  const scenarios = Object.entries(options.scenarios ?? {}).map(([name, scenario]) => {
    const { exec } = scenario;
    // The run has read the options before it knew the addresses, which a script may put here.
    const env = script.options?.scenarios?.[name]?.env;
    const isNamed = exec !== undefined && typeof functionOf(script, exec) === 'function';
    return [
      name,
      isNamed ? { ...scenario, exec: 'gamedayExec', env: { ...env, GAMEDAY_EXEC: exec } } : { ...scenario, env },
    ];
  });
  return {
    options: scenarios.length === 0 ? options : { ...options, scenarios: Object.fromEntries(scenarios) },
    default: main && ((data: unknown) => complete(main, data)),
    exec: (data: unknown) => complete(functionOf(script, __ENV.GAMEDAY_EXEC)!, data),
  };
}
