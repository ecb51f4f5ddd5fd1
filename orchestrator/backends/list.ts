/** The backends. To add one, give it a folder with a `backend.ts`, and a line here. */
import { loadBundle } from '../../basics/bundle.ts';
import type { Backend } from '../run/index.ts';
import { compose } from './compose/backend.ts';
import { elsewhere } from './elsewhere/backend.ts';
import { kubernetes } from './kubernetes/backend.ts';
import { processes } from './processes/backend.ts';
import { prometheus } from './prometheus/backend.ts';

const { backends } = await loadBundle();
const bundled = (await Promise.all(backends.map((load) => load()))) as Backend[];

/** The first one is the default. */
export const BACKENDS: readonly Backend[] = [processes, elsewhere, compose, kubernetes, ...bundled, prometheus];
