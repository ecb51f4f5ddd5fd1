/** The fault `corrupt_file`: a node starts on data of which one file is damaged. */
import { Prng } from '../../basics/prng.ts';
import type { ClusterNode } from '../members/types.ts';
import { type Damage, damageFile } from './damage.ts';
import { injectIntoEach, type RestartListener, startAgain } from './process.ts';
import type { Fault, Heal, Strike } from './types.ts';

/** The longest time that a timer takes. The heal ends the wait. */
const UNTIL_HEALED_MS = 2 ** 31 - 1;

export function corruptFile(nodeState: RestartListener): Fault {
  return {
    kind: 'corrupt_file',
    available: () => true,
    async inject(strike) {
      const effects = new Map<ClusterNode, string>();
      const report = (node: ClusterNode, effect: string) => {
        effects.set(node, `${node.name}: ${effect}`);
        strike.note({ effect: strike.nodes.flatMap((each) => effects.get(each) ?? []).join('. ') });
      };
      return injectIntoEach(strike, (node) => corrupt(node, strike, nodeState, (effect) => report(node, effect)));
    },
  };
}

/**
 * Kills the node, damages a file, and starts the node. It may repair the damage or refuse to run. If it has refused, the heal puts
 * the file back, as from a backup.
 */
async function corrupt(
  node: ClusterNode,
  { parameters, seed, signal, struck }: Strike,
  nodeState: RestartListener,
  report: (effect: string) => void,
): Promise<Heal> {
  await node.kill();
  struck();
  let damage: Damage;
  try {
    await node.outOfService(signal);
    const how = parameters.as === 'truncate' ? 'truncate' : 'flip-bit';
    damage = await damageFile(node.place.dataDirectory, parameters.file!, how, new Prng(seed).fork(node.name));
  } catch (error) {
    await startAgain(node, nodeState).catch(() => undefined);
    throw error;
  }
  report(damage.description);
  await node.start();
  const healing = new AbortController();
  const ended = node.endsWithin(UNTIL_HEALED_MS, healing.signal);
  // A node that refuses its data takes no other fault.
  await nodeState.restarted(node).catch((error: unknown) => node.state === 'running' && Promise.reject(error));
  return async () => {
    healing.abort();
    const exit = await ended;
    // Without a status, another fault has ended the node, and starts it.
    if (exit === undefined || node.exitStatus === undefined)
      return report(`${damage.description}, and the node kept running on the damaged data`);
    const file = (await damage.undo()) ? 'was restored' : 'had changed again, so it was not restored';
    report(`${damage.description}; the node stopped (${exit}), and the file ${file}`);
    await startAgain(node, nodeState);
  };
}
