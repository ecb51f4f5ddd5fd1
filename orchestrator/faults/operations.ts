/** The fault `operate` runs an operator's procedure on a running node. There is nothing to heal. */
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
