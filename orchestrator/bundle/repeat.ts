/** Writes the commands that repeat a run from the files of its bundle. Pure. */
import { isAbsolute, relative } from 'node:path';
import { isBelow } from '../inputs/system_files.ts';
import { EXIT } from '../model/exit_code.ts';
import type { RunRecord } from '../model/record.ts';
import { recordedFlags, runCommandText } from '../model/repetition.ts';
import { shellWord } from '../model/shell_word.ts';
import type { Setup } from './setup.ts';

export interface Repetition {
  /** The commands that install the npm packages. */
  readonly install: readonly string[];
  readonly run: string;
}

/** The commands run in `project/`. Returns undefined if the files do not suffice, or the run made no load. */
export function repetitionOf(record: RunRecord, setup: Setup | undefined): Repetition | undefined {
  if (setup?.scenario === undefined || record.observed !== undefined) return undefined;
  const { root, scenario, manifest, packages } = setup;
  if (record.manifestFile !== undefined && manifest === undefined) return undefined;
  const flags = recordedFlags(record).map((word) =>
    isAbsolute(word) && isBelow(root, word) ? relative(root, word) : word,
  );
  const system = manifest === 'system.ts' ? undefined : manifest;
  return {
    install: packages.map((folder) => `npm install --prefix ${shellWord(folder)}`),
    run: runCommandText({ program: 'gameday', scenario: `./${scenario}`, system, seed: record.seed, flags }),
  };
}

export function repeatScript({ install, run }: Repetition): string {
  const lines = [
    '#!/bin/sh',
    '# Repeats the run, and passes further flags on to it. The exit code is 1 if it fails again, and 0 if it passes.',
    'if ! command -v gameday >/dev/null; then',
    '  echo "gameday is not on the PATH: issue.md says which version to install" >&2',
    `  exit ${EXIT.couldNotRun}`,
    'fi',
    `cd "$(dirname "$0")/project" || exit ${EXIT.couldNotRun}`,
    ...install.map((command) => `${command} >&2 || exit ${EXIT.couldNotRun}`),
    `exec ${run} "$@"`,
  ];
  return `${lines.join('\n')}\n`;
}
