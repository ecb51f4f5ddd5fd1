/** What an operator has a serving node go through: nothing has to be healed, and the service must not feel it. */
import { injectWithEffect } from './process.ts';
import type { Fault } from './types.ts';

export const operate: Fault = {
  kind: 'operate',
  available: () => true,
  inject: (strike) =>
    injectWithEffect(strike, 'the system accepted the operation', async (node) => {
      const { as } = strike.parameters;
      if (as === undefined) throw new Error('`as` is missing: the name of an operation');
      await node.operate(as);
      return async () => {};
    }),
};
