/** Writes the home of the store. Only the part of the manifest that says where the nodes run differs between backends. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { BackendName, Defect } from './defects.ts';

export const PORT = 3000;

/** The store with a defect, or its sound twin. */
export interface Store {
  readonly home: string;
  readonly defect: Defect;
  /** The server's variables that do not depend on the place. */
  readonly environment: Readonly<Record<string, string>>;
}

export interface Place {
  readonly backend: BackendName;
  /** Further flags of `run`. */
  readonly flags?: readonly string[];
  /** Makes the load longer, where a fault or a start takes seconds. */
  readonly moreSeconds?: number;
  /** Writes what the place needs into the home, and returns the source of the manifest's fields for it. */
  prepare(store: Store): Promise<string> | string;
  remove?(store: Store): Promise<unknown>;
}

export function storeIn(home: string, defect: Defect, isPlanted: boolean): Store {
  return { home, defect, environment: { DEFECT: isPlanted ? defect.name : 'none', NODES: String(defect.nodes) } };
}

/** Returns the arguments of `check` and `run`. */
export async function writeHome(place: Place, store: Store): Promise<string[]> {
  const { home, defect } = store;
  const duration = `${defect.seconds + (place.moreSeconds ?? 0)}s`;
  cpSync(join(import.meta.dirname, 'store'), home, { recursive: true });
  const manifest = `import { connect } from './connect.mjs';
export default {
  version: 1,
  name: 'store',
  paths: { ready: '/ready' },
  metrics: { path: '/metrics' },
  files: { rules: ['store.rules.yml'] },
  environment: { DURATION: '${duration}' },
  ${defect.isWorkload ? 'connect, claims: { convergesWithinSeconds: 3 },' : ''}
  ${await place.prepare(store)}
};
`;
  const criteria = ['ClusterNodeDown', 'TargetMissing'].map((alert) => ({ alert, not_judged: 'faults stop nodes' }));
  const scenario = {
    version: 2,
    id: defect.name,
    title: defect.title,
    system: 'store',
    load: defect.isWorkload ? { workload: 'set', rate: '10/s', duration } : { script: 'load.js' },
    settle: '2s',
    faults: defect.faults,
    ...(defect.terms ?? { criteria }),
  };
  writeFileSync(join(home, 'system.ts'), manifest);
  writeFileSync(join(home, 'scenario.yaml'), stringify(scenario));
  return [join(home, 'scenario.yaml'), '--system', join(home, 'system.ts'), '--backend', place.backend];
}
