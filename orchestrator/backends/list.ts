/** The backends. To add one, give it a folder with a `backend.ts`, and a line here. */
import type { Backend } from '../run/index.ts';
import { compose } from './compose/backend.ts';
import { elsewhere } from './elsewhere/backend.ts';
import { kubernetes } from './kubernetes/backend.ts';
import { processes } from './processes/backend.ts';
import { prometheus } from './prometheus/backend.ts';
import { simulator } from './simulator/backend.ts';

/** The first one is the default. */
export const BACKENDS: readonly Backend[] = [processes, elsewhere, compose, kubernetes, simulator, prometheus];
