/** Keeps the setup of a run, and writes what leaves the machine: a bundle, or an artifact of CI. */
export { hashOfCode } from './code_hash.ts';
export { recallRun, SetupRecorder } from './setup.ts';
export { writeBundle } from './write.ts';
