import { GamedayError, hasCode } from './error.ts';
import { EXIT } from './exit_code.ts';

/** The signals that end a run gracefully. SIGHUP means that the terminal was closed. */
export const INTERRUPTIONS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
export type InterruptionSignal = (typeof INTERRUPTIONS)[number];

/** The reason with which a signal aborts a command. */
export function interruption(signal: InterruptionSignal): GamedayError {
  return new GamedayError('INTERRUPTED', `ended by ${signal}`, { exitCode: EXIT[signal], reason: signal });
}

/** The signal that caused the abort, if one did. */
export function interruptedBy({ reason }: AbortSignal): InterruptionSignal | undefined {
  return hasCode(reason, 'INTERRUPTED') ? (reason.details.reason as InterruptionSignal) : undefined;
}
