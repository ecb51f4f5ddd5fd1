/** The stand-ins of one run on a copy. The record gets each call that they could not serve. */

import { noteBlocked } from '../../../context/blocked.ts';
import type { RunContext } from '../../../context/run_context.ts';
import { Hosts } from '../../../inputs/compose/hosts.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import { readStandIns } from '../../../inputs/stand_ins.ts';
import { placesOf } from '../../../model/allow.ts';
import { troubleText } from '../../../model/blocked.ts';
import { GamedayError } from '../../../model/error.ts';
import type { Authority } from '../../../programs/stand_ins/authority.ts';
import type { StandInServer, Troubles } from '../../../programs/stand_ins/server.ts';

/** By their keys in the manifest. */
export type StandIns = ReadonlyMap<string, StandInServer>;

/** A path may hold any number of ids. */
const WARNINGS_MAX = 10;

/** Docker resolves a name of the project to its container, so a stand-in would never get a call. Throws MANIFEST_INVALID. */
export function assertOutside(names: readonly string[], { project, started }: Layout): void {
  const hosts = new Hosts(project, started);
  for (const { host } of placesOf(names)) {
    const service = hosts.named(host).find((each) => started.includes(each.service))?.service;
    if (service !== undefined)
      throw new GamedayError(
        'MANIFEST_INVALID',
        `${host} is a name of the service ${service}: remove it from \`standIns\``,
      );
  }
}

/** Its library is slow to load, so a copy without stand-ins gets none. */
export async function authorityFor(names: readonly string[]): Promise<Authority | undefined> {
  return names.length === 0 ? undefined : (await import('../../../programs/stand_ins/authority.ts')).createAuthority();
}

/** Returns what a cluster needs to strike the stand-ins. */
export function faultsOf(standIns: StandIns) {
  return {
    callFaults: new Map([...standIns].map(([name, { calls }]) => [name, calls])),
    standIns: new Map([...standIns].map(([name, { lines }]) => [name, lines])),
  };
}

/** @param authority is absent if the manifest has no stand-ins */
export async function openStandIns(run: RunContext, authority: Authority | undefined): Promise<StandIns> {
  if (authority === undefined) return new Map();
  const { manifest, home } = run.options.loaded;
  const { StandInServer } = await import('../../../programs/stand_ins/server.ts');
  const said = new Set<string>();
  const troubles: Troubles = {
    refused: (caller) => void noteBlocked(run, { ...caller, standIn: 'refused' }),
    unanswered: (caller, request) => {
      const attempt = { ...caller, standIn: 'unanswered', request } as const;
      const message = troubleText(attempt)!;
      const isNews = !said.has(message) && said.size < WARNINGS_MAX;
      if (isNews) said.add(message);
      if (!noteBlocked(run, attempt) && isNews) run.options.emit({ type: 'warning', message });
    },
  };
  const plans = await readStandIns(manifest, home);
  return new Map(plans.map((plan) => [plan.name, new StandInServer(plan, authority, troubles)]));
}
