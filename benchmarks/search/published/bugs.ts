/** Published bugs of real systems. `README.md` says how each was reproduced. */
import type { Bug } from '../bug.ts';

export const PUBLISHED: readonly Bug[] = [];
