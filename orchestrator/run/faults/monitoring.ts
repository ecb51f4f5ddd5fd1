/**
 * Faults of the observers, not of the system: an alert that is silent because nobody measures proves nothing. `orchestrator`: its /metrics
 * answers 500, so the rules have no objectives and phases. `load`: k6 is paused and sends nothing.
 */
import type { Observer } from '../../../kit/system.ts';
import type { Fault, Heal } from './types.ts';

/** How each observer is silenced. */
export type Silencers = Readonly<Record<Observer, () => Heal>>;

/** @param silencers undefined where nothing observes, such as in a cluster that `up` started */
export function silence(silencers: Silencers | undefined): Fault {
  return {
    kind: 'silence',
    available: () => {
      if (silencers === undefined) return 'only in scenarios';
      return process.platform === 'win32' ? 'Windows has no SIGSTOP' : true;
    },
    async inject({ observer, note }) {
      if (observer === undefined || silencers === undefined) throw new Error('no observer to silence');
      const heal = silencers[observer]();
      note({ effect: observer === 'load' ? 'k6 was paused' : 'the orchestrator refused its scrapes' });
      return heal;
    },
  };
}
