import type { Prng } from '../../../basics/prng.ts';
import { PollingNetwork } from './network.ts';
import type { SnowflakeParameters } from './snowflake.ts';

/** Who takes part. */
export interface Cast {
  readonly parameters: SnowflakeParameters;
  readonly nodes: number;
  /** Nodes among them that misbehave. */
  readonly adversaries: number;
}

/**
 * The safety attack of Kniep, Laval, Sliwinski and Wattenhofer (arXiv 2409.02217). The adversary keeps a majority that it can still overturn, and
 * votes with it whenever one of its victims asks. Once a victim has accepted, it votes for the rival.
 * @param majority share of the honest nodes
 * @returns polls of each node until a victim accepted, if another node then accepted the rival within `rounds`; otherwise null
 */
export function overturn(cast: Cast, majority: number, victims: number, rounds: number, random: Prng): number | null {
  const honest = cast.nodes - cast.adversaries;
  const network = new PollingNetwork(
    cast.parameters,
    cast.nodes,
    cast.adversaries,
    Math.round(majority * honest),
    random,
  );
  const everybody = Array.from({ length: honest }, (_, node) => node);
  let deceivedAt: number | null = null;
  for (let round = 1; round <= rounds; round++) {
    let support = network.support(0);
    for (const node of everybody) {
      const before = Number(network.prefers(node, 0));
      network.poll(node, deceivedAt === null && (node < victims || support < majority * honest) ? 0 : 1);
      support += Number(network.prefers(node, 0)) - before;
    }
    network.endRound();
    if (everybody.some((node) => network.hasAccepted(node, 0))) deceivedAt ??= round;
    if (everybody.some((node) => network.hasAccepted(node, 1))) return deceivedAt;
  }
  return null;
}
