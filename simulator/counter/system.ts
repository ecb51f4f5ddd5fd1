import { describeTarget } from '../describe.ts';
import { simulate } from '../run.ts';
import type { SimulatedSystem } from '../simulated_system.ts';
import type { Outcome, RunOptions, Scheduled } from '../types.ts';
import { CounterDriver } from './driver.ts';
import { counterMessages } from './messages.ts';
import { generateCounterPlan } from './plan.ts';
import { plantedCounterBugs } from './planted.ts';
import type { CounterAction, CounterMessage, CounterOperation, CounterPlan, CounterVariation } from './types.ts';

/** Runs the counter by a plan. */
function runCounter(plan: CounterPlan, options: RunOptions = {}, variation: CounterVariation = {}): Outcome {
  return simulate<CounterMessage, CounterOperation, CounterAction>(
    plan,
    counterMessages,
    (world) => new CounterDriver(world, plan, variation),
    options,
  );
}

/** The counter over its stream, as the command and the fleet know it. */
export const counterSystem: SimulatedSystem = {
  name: 'counter',
  bugs: plantedCounterBugs,
  plan: generateCounterPlan,
  run: (plan, { bug, ...options }) =>
    runCounter(plan as CounterPlan, options, plantedCounterBugs.find(({ name }) => name === bug)?.variation),
  describer: {
    operation: (operation: Scheduled) => {
      const { type, counter, digit, node, idempotent } = operation as CounterOperation;
      const what =
        type === 'read' ? `read c${counter}` : `${counter % 2 === 0 ? 'add' : 'subtract'} 4^${digit} at c${counter}`;
      const how = type === 'reuse' ? ', with a used key' : idempotent ? '' : ', once';
      return `client: ${what} at ${describeTarget(node)}${how}`;
    },
    action: (action: unknown) => `${(action as CounterAction).type} ${describeTarget((action as CounterAction).node)}`,
  },
};
