/** The fault `io_error`: calls of a node fail with EIO. */
import { counted } from '../../../basics/counted.ts';
import type { ClusterNode } from '../../members/types.ts';
import { injectIntoEach, type RestartListener } from '../process.ts';
import type { Fault, Heal, Strike } from '../types.ts';
import { bringingBack } from './bring_back.ts';
import { arm, describeHit, describeMiss, describeSpared, hitOf } from './points.ts';

export function ioError(nodeState: RestartListener): Fault {
  return { kind: 'io_error', available: () => true, inject: (strike) => inject(strike, nodeState) };
}

async function inject(strike: Strike, nodeState: RestartListener): Promise<Heal> {
  const { nodes, parameters, note } = strike;
  const waiting = strike.waiting!;
  const began = performance.now();
  const effects = new Map<ClusterNode, string>();
  const misses = new Map<ClusterNode, string>();
  const bringBack = bringingBack(strike, nodeState);
  const report = () => {
    const spared = describeSpared(nodes.filter((node) => misses.has(node)));
    note({ effect: [...nodes.flatMap((node) => effects.get(node) ?? []), ...spared].join('. ') });
  };
  const heal = await injectIntoEach(strike, async (node) => {
    const point = await arm(node, parameters);
    // A call may fail between the end of the wait and the watcher's hearing of it. Its hit comes before the reply.
    const hit = (await hitOf(point, waiting.until)) ?? (await Promise.race([point.hit, point.disarm()]));
    if ('matched' in hit) {
      misses.set(node, describeMiss(node, parameters, hit, performance.now() - began));
      return async () => {};
    }
    const failed = `${node.name}: ${describeHit(parameters, hit)} failed with EIO`;
    effects.set(node, failed);
    waiting.narrow(nodes.filter((each) => effects.has(each)));
    strike.struck();
    return async () => {
      const { matched, sinceMs } = await point.disarm();
      const more = matched - (parameters.nth ?? 1);
      const sequel = await bringBack(node, sinceMs);
      effects.set(node, `${failed}${more > 0 ? `, as did ${counted(more, 'later call')}` : ''}${sequel}`);
      report();
    };
  });
  if (effects.size === 0) note({ noEffect: nodes.map((node) => misses.get(node)).join('. ') });
  else report();
  return heal;
}
