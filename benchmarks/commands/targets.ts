/** What the commands should reach beside the commit aaf767a. */
import type { Target } from '../targets.ts';

export const TARGETS: readonly Target[] = [{ metric: 'help_seconds', of: 'ratio', is: 'below', bound: 1 / 4 }];
