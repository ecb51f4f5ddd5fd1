/** The network of nodes that Gameday did not start. The manifest's hooks cut it, and nothing counts its traffic. */

import type { Elsewhere } from '../../../api/system.ts';
import { forAll } from '../../../basics/for_all.ts';
import { messageOf } from '../../../basics/message_of.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { CLIENTS, type LinkRule, type Network } from '../../members/network.ts';
import { GamedayError } from '../../model/error.ts';
import { REST } from '../../model/group_picks.ts';
import { processesOf } from '../../model/hosting.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { quorumOf, quorumSize } from '../../model/targets.ts';
import { callHook } from './hook.ts';

const NEEDS_CUT =
  'needs the hook `elsewhere.cut`: `disconnect` only cuts single nodes off from all others, in both directions';

/** @param count the number of members */
export function hookNetwork(hooks: Elsewhere, count: number): Network {
  const inForce = new Set<LinkRule>();
  const disconnected = new Set<number>();
  let lastUpdate: Promise<unknown> = Promise.resolve();

  const cut = (signal: AbortSignal) => {
    const all = [...inForce].flatMap((rule) => rule.links);
    const once = [...new Map(all.map((link) => [`${link.from} ${link.to}`, link])).values()];
    const links = once.map(({ from, to }) => ({ from: from === CLIENTS ? ('clients' as const) : from, to }));
    return callHook('elsewhere.cut', () => hooks.cut!(links), signal);
  };
  const disconnect = async (signal: AbortSignal) => {
    const wanted = new Set([...inForce].flatMap(({ cutOff }) => cutOff));
    const changed = [...wanted, ...disconnected].filter((member) => wanted.has(member) !== disconnected.has(member));
    await forAll(changed, (member) => {
      const hook = disconnected.delete(member) ? 'connect' : 'disconnect';
      if (hook === 'disconnect') disconnected.add(member);
      return callHook(`elsewhere.${hook}(${member})`, () => hooks[hook]!(member), signal);
    });
  };
  /** Tells the hooks what all rules add up to, after the calls before have ended. A new rule counts only from its own turn. */
  const update = ({ signal }: LinkRule, added?: LinkRule) => {
    const turn = lastUpdate.catch(() => undefined).then(() => added && inForce.add(added));
    lastUpdate = turn.then(() => (hooks.cut ? cut : disconnect)(signal));
    return lastUpdate;
  };

  return {
    async set(rule) {
      if (hooks.cut === undefined && !isDisconnection(rule, count))
        throw new GamedayError('FAULT_NOT_IN_FORCE', `it ${NEEDS_CUT}`);
      const lift = async () => {
        inForce.delete(rule);
        await update(rule);
        const hook = hooks.cut ? 'cut' : 'disconnect';
        return { reported: `the hook \`${hook}\` reported success; Gameday cannot see the traffic of these nodes` };
      };
      await update(rule, rule).catch(async (error: unknown) => {
        await lift().catch((failure: unknown) => {
          throw new Error(`${messageOf(error)}. Links may still be cut, as the heal failed too: ${messageOf(failure)}`);
        });
        throw error;
      });
      return lift;
    },
  };
}

/** Whether the rule has all links but those between the members that stay. */
function isDisconnection({ links, cutOff }: LinkRule, count: number): boolean {
  const staying = count - cutOff.length;
  return links.length === count * (count - 1) - staying * (staying - 1);
}

/** Says which partition needs the hook `cut`, if the manifest lacks it. */
export function shapeRefusal({
  manifest,
  scenario,
}: Pick<LoadedScenario, 'manifest' | 'scenario'>): string | undefined {
  if (manifest.elsewhere?.cut !== undefined) return undefined;
  const fault = scenario.faults.find((plan) => plan.kind === 'partition' && needsCut(plan, processesOf(scenario)));
  return fault && `the fault "${fault.name}" ${NEEDS_CUT}`;
}

function needsCut(plan: FaultPlan, nodes: number): boolean {
  const { groups = [], peers, parameters } = plan;
  if (peers !== undefined || parameters.clients || (parameters.direction ?? 'both') !== 'both') return true;
  const quorum = quorumOf(plan);
  if (quorum !== undefined) return Math.min(quorumSize(quorum, nodes), nodes - quorumSize(quorum, nodes)) > 1;
  const words = groups.map((group) => ('nodes' in group ? [...group.nodes, ...(group.picks ?? [])] : []));
  const unnamed = nodes - words.flat().length;
  const sizes = groups.map((group, at) =>
    'size' in group ? group.size : words[at]!.length + (words[at]!.includes(REST) ? unnamed : 0),
  );
  return new Set(words.flat()).size < words.flat().length || sizes.filter((size) => size > 1).length > 1;
}
