import { describeWith, testWith } from '../../../../basics/testing/needs.ts';
import { whyNoOwnDisks } from '../availability.ts';

const hasDisks = whyNoOwnDisks() === undefined;

/** For tests that mount disks, which needs root on Linux. */
export const testWithDisks = testWith('loop-devices', hasDisks);
export const describeWithDisks = describeWith('loop-devices', hasDisks);
