/** Tells whether Gameday runs from its sources in a clone, or compiled from the npm package. */
import { dirname, extname } from 'node:path';

/** The folder with `services/`, `orchestrator/` and the rest: a clone, or `dist/` of the package. */
export const PROJECT_ROOT = dirname(import.meta.dirname);

/** The ending of Gameday's modules: `.ts` in a clone, `.js` in the npm package. */
export const MODULE_ENDING = extname(import.meta.filename);

export const IS_CLONE = MODULE_ENDING === '.ts';
