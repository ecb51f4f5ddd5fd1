/** The store of the drills as a user's system, without its checker and Gameday's runbooks. */
import type { System } from '../../../api/system.ts';
import lines from '../../../services/lines/system.ts';

const { ownCheckers: _ownCheckers, files: _files, ...plain } = lines;

export default plain satisfies System;
