import { GamedayError, hasCode } from './error.ts';
import { EXIT } from './exit_code.ts';

/** The signals that end a run gracefully. SIGHUP means that the terminal was closed. */
export const INTERRUPTIONS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
export type InterruptionSignal = (typeof INTERRUPTIONS)[number];

/** Returns the abort reason for a command that a signal ends. */
export function interruption(signal: InterruptionSignal): GamedayError {
  return new GamedayError('INTERRUPTED', `ended by ${signal}`, { exitCode: EXIT[signal], reason: signal });
}

/** Returns the process signal that caused the abort, if one did. */
export function interruptedBy({ reason }: AbortSignal): InterruptionSignal | undefined {
  return hasCode(reason, 'INTERRUPTED') ? (reason.details.reason as InterruptionSignal) : undefined;
}
