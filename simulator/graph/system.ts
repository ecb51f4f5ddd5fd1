import { hash64 } from '../../basics/hash.ts';
import { describeTarget } from '../describe.ts';
import { type MessageFormat, simulate } from '../run.ts';
import type { SimulatedSystem } from '../simulated_system.ts';
import type { Scheduled } from '../types.ts';
import { GraphDriver } from './driver.ts';
import { generateGraphPlan } from './plan.ts';
import { plantedGraphBugs } from './planted.ts';
import type { GraphMessage, GraphOperation, GraphPlan } from './types.ts';

const format: MessageFormat<GraphMessage> = {
  bytesOf: ({ text }) => text.length,
  digest: ({ letter }) => hash64(letter.kind === 'operations' ? letter.texts.join() : letter.from + letter.kind).lo,
  describe: ({ letter }) => {
    const { from, kind } = letter;
    switch (letter.kind) {
      case 'operations':
        return `${from} tells everybody of ${letter.texts.length} operations`;
      case 'hello':
        return `${from} has ${letter.root}`;
      case 'ask':
        return `${from} asks ${letter.to} what is under ${letter.prefixes.map((prefix) => `"${prefix}"`).join(', ')}`;
      default:
        return `${from} to ${letter.to}: ${kind}`;
    }
  },
};

/** The graph over its relay, as the command and the fleet know it. */
export const graphSystem: SimulatedSystem = {
  name: 'graph',
  bugs: plantedGraphBugs,
  plan: generateGraphPlan,
  run: (plan: GraphPlan, { bug, ...options }) => {
    const variation = plantedGraphBugs.find(({ name }) => name === bug)?.variation ?? {};
    return simulate(plan, format, (world) => new GraphDriver(world, plan, variation), options);
  },
  describer: {
    operation: (operation: Scheduled) => {
      const { type, element, id, value, extra, session, node } = operation as GraphOperation;
      const who = session === null ? 'client' : `client ${session}`;
      const written = type === 'read' || type === 'remove' ? '' : ` = ${value}${extra ? ` (${extra})` : ''}`;
      return `${who}: ${type} ${element} ${id}${written} at ${describeTarget(node)}`;
    },
    action: () => 'nothing',
  },
};
