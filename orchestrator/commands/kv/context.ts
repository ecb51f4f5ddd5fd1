import type { Context } from '../cli/context.ts';

/** The context of a command of `bombarder`. */
export interface BombarderContext extends Context {
  /** Absolute: `$STRESS_TEST_DATA`, or `data` in the working directory. */
  readonly dataDirectory: string;
}
