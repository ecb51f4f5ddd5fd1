// Copies what `gameday open` and `gameday recheck` need of a run, in a form that survives an upload as an artifact.
import {
  chmodSync,
  closeSync,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  statSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** Only what is named here is copied: the nodes' data is large, and other files of a run may hold tokens. */
const REPORTS =
  /^(run\.json|gate\.json|report\.(html|md)|junit\.xml|k6-summary(-\d+)?\.json|(simulation|worst-requests)\.json|kubernetes\.yaml|(lost-\w+|marked-operations)\.ndjson|logs)$/;
const DATA = /^(tsdb|prometheus|history|spans\.ndjson|system)$/;
/** Nothing reads the scrape targets after a run, and the query of a metrics path may hold a token. */
const TARGETS = join('prometheus', 'targets', 'run.json');
/** The form of `plan.secret`, as in orchestrator/model/secret.ts. */
const SECRET = /gdsecret[0-9a-f]{32}/g;
const SECRET_LENGTH = 40;
const PIECE_BYTES = 2 ** 24;
/** A run that passed brings its data only up to this size, so that a soak does not fail on a limit of the CI server. */
const PASSED_BYTES_MAX = 50 * 2 ** 20;
/** GitHub refuses a whole artifact if one of its paths has such a character. */
const REFUSED = /["<>:|*?\r\n]/;

/**
 * Copies a run or a gate into a folder of its name in `reports`.
 * @returns {{ record?: object, hasData: boolean, warnings: string[] }} `record` is the run's run.json
 */
export function copyRun(directory, reports) {
  const id = basename(directory);
  const recordFile = join(directory, 'run.json');
  const record = existsSync(recordFile) ? JSON.parse(readFileSync(recordFile, 'utf8')) : undefined;
  const filesOf = (pattern) =>
    readdirSync(directory)
      .filter((name) => pattern.test(name))
      .flatMap((name) => filesBelow(directory, name));
  const data = filesOf(DATA).filter((file) => file !== TARGETS);
  const bytes = data.reduce((sum, file) => sum + statSync(join(directory, file)).size, 0);
  const isTooLarge = record?.verdict?.result === 'pass' && bytes > PASSED_BYTES_MAX;
  const warnings = isTooLarge ? [`${id} passed, so its ${Math.round(bytes / 2 ** 20)} MiB of data are left out`] : [];
  for (const file of [...filesOf(REPORTS), ...(isTooLarge ? [] : data)]) {
    if (REFUSED.test(file)) {
      warnings.push(`${JSON.stringify(file)} of ${id} is left out: a path in an artifact cannot have any of "<>:|*?`);
      continue;
    }
    const copy = join(reports, id, file);
    mkdirSync(dirname(copy), { recursive: true });
    if (file.startsWith('tsdb')) copyFileSync(join(directory, file), copy);
    else copyWithoutSecrets(join(directory, file), copy);
  }
  return { record, hasData: !isTooLarge && data.some((file) => file.startsWith('tsdb')), warnings };
}

/** A node may log its password. A log can be larger than a string, so the copy is searched in pieces that overlap. */
function copyWithoutSecrets(file, copy) {
  copyFileSync(file, copy);
  // A private log has no secret any more, and another account may upload it.
  chmodSync(copy, 0o644);
  const descriptor = openSync(copy, 'r+');
  const piece = Buffer.allocUnsafe(PIECE_BYTES + SECRET_LENGTH);
  for (let start = 0, size = statSync(copy).size; start < size; start += PIECE_BYTES) {
    const text = piece.toString('latin1', 0, readSync(descriptor, piece, 0, piece.length, start));
    for (const { index } of text.matchAll(SECRET)) writeSync(descriptor, '*'.repeat(SECRET_LENGTH), start + index);
  }
  closeSync(descriptor);
}

/** The regular files at or below `path`, relative to `directory`. A link is not followed. */
function filesBelow(directory, path) {
  const status = lstatSync(join(directory, path), { throwIfNoEntry: false });
  if (status?.isFile()) return [path];
  if (!status?.isDirectory()) return [];
  return readdirSync(join(directory, path)).flatMap((name) => filesBelow(directory, join(path, name)));
}
