/** Says what a bundle lacks, and what its reader has to supply. Pure. */
import { listText } from '../../basics/list_text.ts';
import type { Secrets } from '../../basics/secrets/secrets.ts';
import type { RunRecord } from '../model/record.ts';
import { repetitionOf } from './repeat.ts';
import type { Setup } from './setup.ts';

const NAMES_MAX = 20;

interface Contents {
  readonly record: RunRecord;
  readonly setup: Setup | undefined;
  /** Whether the run kept its setup. Otherwise the files were read when the bundle was made. */
  readonly isKept: boolean;
  /** Whether the run kept the digests of its secrets. */
  readonly hasDigests: boolean;
  readonly withData: boolean;
  readonly secrets: Secrets;
}

export function omissionsOf({ record, setup, isKept, hasDigests, withData, secrets }: Contents): string[] {
  const { leftOut = {}, variables = [], files = {}, commands = [], ofMachine = [], root } = setup ?? {};
  const masked = [...(setup?.masked ?? []), ...secrets.masked];
  const common = setup?.common ?? [];
  const canRepeat = repetitionOf(record, setup) !== undefined;
  const bound = Object.keys(files).filter((file) => files[file]!.text.includes(`${root}/`) && root !== '/');
  const isElsewhere = ['elsewhere', 'kubernetes'].includes(record.backend);
  const installed = (record.programs ?? [])
    .filter(({ source }) => source === 'path')
    .map(({ name, version = '' }) => `${name} ${version}`.trim());
  const sentences = [
    !canRepeat &&
      record.observed === undefined &&
      "The run's manifest or scenario was not available, so there is no command that repeats it.",
    canRepeat &&
      !isKept &&
      'The run kept no copy of its files. Those in `project/` were read later, and may have changed.',
    !hasDigests &&
      setup?.exposed === undefined &&
      'Secrets that were set only at the time of the run are unknown, so a log may still show them.',
    commands.length === 0 && "The nodes' command lines were not recorded.",
    canRepeat &&
      isElsewhere &&
      "The nodes ran elsewhere. Replace the sender's addresses or cluster with your own before you repeat the run.",
    ...[...Map.groupBy(Object.keys(leftOut), (file) => leftOut[file])].map(
      ([why, paths]) => `Add to \`project/\`: ${names(paths)} (${why}).`,
    ),
    ofMachine.length > 0 && `Add outside \`project/\`, at the paths that the commands use: ${names(ofMachine)}.`,
    installed.length > 0 && `Install on the PATH: ${names(installed)}.`,
    variables.length > 0 && `Set in the environment: ${names(variables)}.`,
    bound.length > 0 && `Change the absolute paths in ${names(bound)}.`,
    masked.length > 0 &&
      `Masked: ${names(masked)}. Within these files the mask works as the password, but an external service needs the real value.`,
    common.length > 0 && `Masked only where it is set, because the value is short or a common word: ${names(common)}.`,
    withData
      ? `Not masked: the nodes' data${commands.length === 0 ? ' and configuration files' : ''} in \`run/nodes/\`, which may contain passwords.`
      : "The nodes' data is left out. The sender can add it with `--with-data`.",
    `Never included: ${withData ? '' : "the cluster's password (each run makes a new one), "}the sender's environment, and Prometheus' database.`,
  ];
  return sentences.filter((sentence) => sentence !== false);
}

function names(all: readonly string[]): string {
  const distinct = [...new Set(all)].sort();
  const shown = distinct.slice(0, NAMES_MAX).map((name) => (/^an? /.test(name) ? name : `\`${name}\``));
  return listText(distinct.length > NAMES_MAX ? [...shown, `${distinct.length - NAMES_MAX} more`] : shown);
}
