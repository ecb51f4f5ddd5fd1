/** `history check`: judges each file, and prints the answers. */
import { resolve } from 'node:path';
import { counted, grouped } from '../../../basics/counted.ts';
import { printableLine } from '../../../basics/printable.ts';
import { checkJepsen, type Judgement } from '../../../checkers/jepsen/index.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { worstExitCode } from '../cli/exit_code.ts';
import type { Cli } from '../cli/flags.ts';
import type { Colors } from '../cli/terminal.ts';
import { type CheckFlags, MEGABYTE } from './check_flags.ts';

export type CheckPlace = Pick<Cli, 'terminal' | 'workingDirectory'>;

/** One element of `histories` in the output of `--json`. */
export interface FileJudgement extends Judgement {
  readonly file: string;
}

/** From this size on, a terminal is told that work has begun. */
const BYTES_ANNOUNCED = 20 * MEGABYTE;

const ANSWERS = [
  { valid: true, word: 'valid', paint: 'green', exitCode: EXIT.pass },
  { valid: false, word: 'not valid', paint: 'red', exitCode: EXIT.fail },
  { valid: 'unknown', word: 'unknown', paint: 'yellow', exitCode: EXIT.inconclusive },
  { valid: null, word: 'not checked', paint: 'red', exitCode: EXIT.usage },
] as const;

export async function checkCommand(place: CheckPlace, files: readonly string[], flags: CheckFlags): Promise<ExitCode> {
  const { stdout, stderr, outColors, errColors } = place.terminal;
  const histories: FileJudgement[] = [];
  for (const file of files) {
    const judgement = { file, ...(await judgeFile(place, file, flags)) };
    histories.push(judgement);
    if (judgement.valid === null) stderr.write(judgementText(judgement, errColors));
    else if (!flags.json) stdout.write(judgementText(judgement, outColors));
  }
  const exitCode = worstExitCode(histories.map((judgement) => answerOf(judgement).exitCode));
  if (flags.json) stdout.writeJson({ exitCode, histories });
  else if (histories.length > 1) stdout.write(`\n${totalsText(histories)}\n`);
  return exitCode;
}

function judgeFile(place: CheckPlace, file: string, flags: CheckFlags): Promise<Judgement> {
  const { timeLimit, memoryLimit, json: _, ...settings } = flags;
  const { stderr } = place.terminal;
  return checkJepsen(file === '-' ? process.stdin : resolve(place.workingDirectory, file), {
    ...settings,
    timeLimitMs: timeLimit * 1000,
    memoryLimitBytes: memoryLimit * MEGABYTE,
    onRead(bytes) {
      if (stderr.isTTY && bytes > BYTES_ANNOUNCED)
        stderr.write(`checking ${Math.round(bytes / MEGABYTE)} MB of ${file}, for at most ${timeLimit} s\n`);
    },
  });
}

function answerOf({ valid }: Judgement): (typeof ANSWERS)[number] {
  return ANSWERS.find((answer) => answer.valid === valid)!;
}

function judgementText(judgement: FileJudgement, colors: Colors): string {
  const { file, reason, model, claim, operations, findings, notes } = judgement;
  const { word, paint } = answerOf(judgement);
  const facts = [model, claim, counted(operations, 'operation')].filter(Boolean).join(', ');
  const lines = [
    ...(reason === null ? [] : [`  ${reason}`]),
    ...findings.flatMap(({ text, details }) => [`  ${text}`, ...details.map((detail) => `    ${detail}`)]),
  ];
  return [
    `${printableLine(file)}: ${colors[paint](word)}${model === null ? '' : ` (${facts})`}`,
    ...lines,
    ...notes.map((note) => colors.dim(`  note: ${note}`)),
    '',
  ].join('\n');
}

function totalsText(histories: readonly Judgement[]): string {
  const totals = ANSWERS.flatMap(({ valid, word }) => {
    const { length } = histories.filter((judgement) => judgement.valid === valid);
    return length === 0 ? [] : [`${grouped(length)} ${word}`];
  });
  return `${counted(histories.length, 'history', 'histories')}: ${totals.join(', ')}`;
}
