/** Keeps the setup of a run, and writes a finding as a bundle that can be sent to the system's maintainers. */
export { SetupRecorder } from './setup.ts';
export { writeBundle } from './write.ts';
