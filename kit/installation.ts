/** Whether Gameday runs from its sources in a clone, or compiled from the npm package. */
import { extname } from 'node:path';

/** The ending of Gameday's modules: `.ts` in a clone, `.js` in the npm package. */
export const MODULE_ENDING = extname(import.meta.filename);

export const IS_CLONE = MODULE_ENDING === '.ts';
