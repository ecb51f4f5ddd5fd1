import { describeTarget } from '../describe.ts';
import { simulate } from '../run.ts';
import type { SimulatedSystem } from '../simulated_system.ts';
import type { Scheduled } from '../types.ts';
import { CounterDriver } from './driver.ts';
import { counterMessages } from './messages.ts';
import { generateCounterPlan } from './plan.ts';
import { plantedCounterBugs } from './planted.ts';
import type { CounterAction, CounterOperation, CounterPlan } from './types.ts';

/** The counter over its stream, as the command and the fleet know it. */
export const counterSystem: SimulatedSystem = {
  name: 'counter',
  bugs: plantedCounterBugs,
  plan: generateCounterPlan,
  run: (plan: CounterPlan, { bug, ...options }) => {
    const variation = plantedCounterBugs.find(({ name }) => name === bug)?.variation ?? {};
    return simulate(plan, counterMessages, (world) => new CounterDriver(world, plan, variation), options);
  },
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
