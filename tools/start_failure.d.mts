/** The machine cannot start a program, or load a native module. The message has the cause. */
export class StartFailure extends Error {
  /** The step that helps, without a full stop. */
  readonly remedy: string;
  /** The shared library that is missing, if that is the cause. */
  readonly library: string | undefined;
  constructor(reason: string, remedy: string, library?: string);
}

/** The fields of an error of `execFile` or of an import that tell why it failed. */
export interface Symptoms {
  readonly code?: string | number | null | undefined;
  readonly signal?: string | null | undefined;
  readonly stderr?: string | undefined;
  readonly message?: string | undefined;
}

/**
 * Returns why the program at `path` did not start, or undefined if the machine is not to blame.
 * @param root the root of the file system, where the distribution and its C library are looked up
 */
export function explainStartFailure(path: string, symptoms: Symptoms, root?: string): StartFailure | undefined;

/** Whether the file's mode lets this user execute it, and its file system does not. */
export function isOnNoexecMount(path: string): boolean;

/** The failure of every program at or below `path`. */
export function noexecFailure(path: string): StartFailure;

/** Returns the package of Debian and Ubuntu that has a shared library, if it is a known one. */
export function debianPackageOf(library: string): string | undefined;
