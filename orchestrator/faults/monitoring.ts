/**
 * The fault `silence`, which breaks the monitoring and not the system. It tests that missing data does not pass as a
 * silent alert. With the target `orchestrator`, /metrics answers 500, so rules have no objectives or phases. With the
 * target `load`, k6 is paused and sends nothing.
 */
import type { Observer } from '../../api/system.ts';
import type { Fault, Heal } from './types.ts';

/** For each source of metrics, a function that silences it. */
export type Silencers = Readonly<Record<Observer, () => Heal>>;

/** @param silencers undefined outside a run, such as for a cluster that `up` started */
export function silence(silencers: Silencers | undefined): Fault {
  return {
    kind: 'silence',
    available: () => {
      if (silencers === undefined) return 'only in scenarios';
      return process.platform === 'win32' ? 'Windows has no SIGSTOP' : true;
    },
    async inject({ silenced, note }) {
      if (silenced === undefined || silencers === undefined) throw new Error('nothing to silence');
      const heal = silencers[silenced]();
      note({ effect: silenced === 'load' ? 'k6 was paused' : 'the orchestrator refused its scrapes' });
      return heal;
    },
  };
}
