/**
 * Jepsen's histories of registers beside Porcupine: the answers, the time of the checkers alone, and that of the whole
 * programs. `node benchmarks/linearizability_jepsen.ts [--failed-cas mismatch] [--rounds 5] [FILE…]`
 *
 * Without files it makes an easy history of `--operations 100000`, with `--per-key 100` on each key. `--gameday PATH` times
 * another program than this clone under this Node, such as the installed one.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { checkLinearizabilityAtOnce } from '../checkers/algorithms/linearizability.ts';
import { type History, operationAt } from '../checkers/history/history.ts';
import { registerHistory } from '../checkers/jepsen/models/register.ts';
import { guessKeys, separateKeys } from '../checkers/jepsen/reading/keys.ts';
import { readRecording } from '../checkers/jepsen/reading/read.ts';
import { CHOICES, DEFAULTS, type Settings } from '../checkers/jepsen/settings.ts';
import { EXIT } from '../orchestrator/model/exit_code.ts';
import { beside, median } from './bench.ts';
import { buildGoModule } from './build.ts';
import { easyHistory } from './easy_history.ts';
import { PORCUPINE, Porcupine, writeHistories } from './porcupine.ts';

/** The time that each side gets for one history. */
const LIMIT_SECONDS = DEFAULTS.timeLimitMs / 1000;
const CLONE = [process.execPath, join(import.meta.dirname, '../bin/gameday.mjs')];

function historyIn(file: string, settings: Settings): History {
  const { calls } = readRecording(readFileSync(file));
  return registerHistory({ calls: guessKeys(calls).keys === 'none' ? calls : separateKeys(calls), settings });
}

async function timed<T>(work: () => T | Promise<T>): Promise<{ value: T; seconds: number }> {
  const begin = performance.now();
  const value = await work();
  return { value, seconds: (performance.now() - begin) / 1000 };
}

function runCommand([program, ...words]: readonly string[], files: readonly string[], failedCas: string): void {
  const flags = ['--model', 'cas-register', '--failed-cas', failedCas];
  const { status } = spawnSync(program!, [...words, 'history', 'check', ...flags, ...files], {
    stdio: 'ignore',
  });
  if (status === null || status === EXIT.couldNotRun) throw new Error(`history check exited with ${status}`);
}

/** One round. Porcupine's whole time includes its start, and reading the operations as JSON. */
async function compare(binary: string, file: string, histories: readonly History[], command: () => void) {
  const options = { timeLimitMs: LIMIT_SECONDS * 1000, describe: false };
  const ours = await timed(() => histories.map((history) => checkLinearizabilityAtOnce(history, options).linearizable));
  const peer = await timed(async () => {
    await using porcupine = await Porcupine.start(binary, file, LIMIT_SECONDS);
    return await porcupine.check();
  });
  return { ours, peer, command: await timed(command) };
}

async function main(): Promise<void> {
  const { values: flags, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      'failed-cas': { type: 'string', default: DEFAULTS.failedCas },
      rounds: { type: 'string', default: '5' },
      operations: { type: 'string', default: '100000' },
      'per-key': { type: 'string', default: '100' },
      gameday: { type: 'string' },
    },
  });
  const failedCas = CHOICES.failedCas.find((choice) => choice === flags['failed-cas']);
  const count = Number(flags.rounds);
  const operations = Number(flags.operations);
  const perKey = Number(flags['per-key']);
  if (failedCas === undefined || !(count >= 1) || !(operations >= 1) || !(perKey >= 1))
    throw new Error(
      `expected [--failed-cas ${CHOICES.failedCas.join('|')}] [--rounds N] [--operations N] [--per-key N] [--gameday PATH] [FILE…]`,
    );
  const binary = await buildGoModule('porcupine');
  if (binary === null)
    return console.error(`skipped: ${PORCUPINE} is built with Go, but no recent Go version was found`);
  using folder = mkdtempDisposableSync(join(tmpdir(), 'gameday-benchmark-'));
  const files = positionals.length > 0 ? positionals : [join(folder.path, 'history.edn')];
  if (positionals.length === 0) writeFileSync(files[0]!, easyHistory(operations, perKey));
  const program = flags.gameday === undefined ? CLONE : [flags.gameday];
  const histories = files.map((file) => historyIn(file, { failedCas }));
  await using file = await writeHistories(
    histories.map((history) => Array.from({ length: history.length }, (_, row) => operationAt(history, row))),
  );
  const rounds: Awaited<ReturnType<typeof compare>>[] = [];
  while (rounds.length < count)
    rounds.push(await compare(binary, file.path, histories, () => runCommand(program, files, failedCas)));
  const { ours, peer } = rounds[0]!;
  const answers = files.map((name, index) => ({ name, ours: ours.value[index], peer: peer.value.results[index] }));
  const namesOf = (test: (answer: (typeof answers)[number]) => boolean) => answers.filter(test).map(({ name }) => name);
  const different = namesOf(({ ours, peer }) => ours !== 'unknown' && peer !== 'unknown' && ours !== peer);
  const undecided = {
    ours: namesOf(({ ours }) => ours === 'unknown'),
    peer: namesOf(({ peer }) => peer === 'unknown'),
  };
  const middle = (seconds: (round: (typeof rounds)[number]) => number) => median(rounds.map(seconds));
  const peerChecking = middle((round) => round.peer.value.seconds);
  const commandSeconds = middle((round) => round.command.seconds);
  const peerSeconds = middle((round) => round.peer.seconds);
  const metrics = [
    // Only the first round includes the time in which Node compiles the checker.
    beside('checker_seconds', ours.seconds, 'seconds', PORCUPINE, peerChecking),
    beside('command_seconds', commandSeconds, 'seconds', PORCUPINE, peerSeconds),
  ];
  console.log(JSON.stringify({ histories: files.length, different, undecided, metrics }, null, 2));
  if (different.length > 0) process.exitCode = 1;
}

await main();
