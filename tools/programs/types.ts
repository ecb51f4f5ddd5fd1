/** The types that all sources of programs share. */
import type { ToolProgress } from '../progress.ts';
import type { Surroundings } from '../surroundings.ts';

export interface Program {
  /** The package or the binary, such as `postgresql`. */
  readonly name: string;
  /** The version that was found. Absent for a program on the PATH that does not tell it. */
  readonly version?: string;
  readonly source: 'conda-forge' | 'go' | 'maven' | 'path';
  /** The folder with its binaries. */
  readonly folder: string;
  /** The Java that runs a program from Maven, and the folder with its binaries. */
  readonly java?: { readonly version: string; readonly folder: string };
}

export interface InstallContext {
  readonly surroundings: Surroundings;
  readonly signal: AbortSignal;
  readonly onStep: (
    step: ToolProgress['step'],
    detail: string,
    size?: Pick<ToolProgress, 'bytes' | 'totalBytes'>,
  ) => void;
  /** Obtains micromamba for a machine without a client of conda, and returns its path. Throws `Unobtainable`. */
  readonly micromamba: () => Promise<string>;
}

/** Why a program cannot be had, and the next step. */
export class Unobtainable extends Error {
  readonly remedy: string;

  constructor(reason: string, remedy: string) {
    super(reason);
    this.remedy = remedy;
  }
}
