import { type OperationOptions, Operations } from '../lib/operation.ts';

/** Returns operations on three nodes, and their clock. Time passes only when they sleep or when a test calls `pass`. */
export function simulatedOperations(change: Partial<OperationOptions> = {}) {
  let seconds = 0;
  const time = () => seconds;
  const pass = (more: number): void => {
    seconds += more;
  };
  const operations = new Operations({
    nodes: 3,
    deadlineSeconds: 2,
    attemptTimeoutSeconds: 2,
    now: time,
    sleep: pass,
    random: { float: () => 0.5, below: () => 0 },
    onAttempt: () => {},
    ...change,
  });
  return { operations, time, pass };
}
