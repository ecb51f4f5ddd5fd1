/** Copies what `gameday open` and `gameday recheck` need of a run, in a form that survives an upload as an artifact. */
import { chmodSync, copyFileSync, lstatSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { parse } from 'yaml';
import { jsonOrUndefined, orUndefined } from '../../basics/or_undefined.ts';
import { mask } from '../../basics/secrets/mask.ts';
import { recallSecrets } from '../files/secret_digests.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import { copyMasked } from './run_files.ts';
import { secretsInLabels } from './stored_labels.ts';

/** Only what is named here is copied: the nodes' data is large, and other files of a run may hold tokens. */
const REPORTS =
  /^(run\.json|gate\.json|(report|overview)\.(html|md)|(junit|overview)\.xml|k6-summary(-\d+)?\.json|simulation\.json|kubernetes\.yaml|(lost-\w+|marked-operations)\.ndjson|logs)$/;
const DATA = /^(tsdb|prometheus|history|(spans|requests)\.ndjson|thresholds\.json|system)$/;
/** Nothing reads the scrape targets after a run, and the query of a metrics path may hold a token. */
const TARGETS = join('prometheus', 'targets', 'run.json');
/** The reports were masked before they were rendered, and the database cannot be. */
const AS_THEY_ARE = /^(tsdb\/|(report|overview)\.(html|md)$|(junit|overview)\.xml$)/;
/** A run that passed brings its data only up to this size, so that a soak does not fail on a limit of the CI server. */
const PASSED_BYTES_MAX = 50 * 2 ** 20;
/** GitHub refuses a whole artifact if one of its paths has such a character. */
const REFUSED = /["<>:|*?\r\n]/;

export interface CopiedRun {
  /** A gate has none. */
  readonly record: RunRecord | undefined;
  readonly hasData: boolean;
  readonly warnings: readonly string[];
}

/** Copies a run or a gate into a folder of its name in `reports`, without its secrets. */
export async function copyRun(directory: string, reports: string): Promise<CopiedRun> {
  const id = basename(directory);
  const canMask = recallSecrets(directory) !== 'unreadable';
  const record = mask(jsonOrUndefined<RunRecord>(join(directory, RUN_FILES.record)));
  const filesOf = (pattern: RegExp) =>
    readdirSync(directory)
      .filter((name) => pattern.test(name) && (canMask || name === RUN_FILES.record || AS_THEY_ARE.test(name)))
      .flatMap((name) => filesBelow(directory, name));
  const data = filesOf(DATA).filter((file) => file !== TARGETS);
  const bytes = data.reduce((sum, file) => sum + statSync(join(directory, file)).size, 0);
  const isTooLarge = record?.verdict?.result === 'pass' && bytes > PASSED_BYTES_MAX;
  const warnings = isTooLarge ? [`${id} passed, so its ${Math.round(bytes / 2 ** 20)} MiB of data are left out`] : [];
  if (!canMask)
    warnings.push(
      `the logs and data of ${id} are left out, because its .secret-digests files cannot be read: check their owner`,
    );
  const obstacle = isTooLarge ? undefined : obstacleToSeries(directory, data);
  if (obstacle !== undefined) warnings.push(`the series of ${id} are left out, because ${obstacle}`);
  const isSeries = (file: string) => file.startsWith(RUN_FILES.tsdb);
  const copied = isTooLarge ? [] : data.filter((file) => obstacle === undefined || !isSeries(file));
  for (const file of [...filesOf(REPORTS), ...copied]) {
    if (REFUSED.test(file)) {
      warnings.push(`${JSON.stringify(file)} of ${id} is left out: a path in an artifact cannot have any of "<>:|*?`);
      continue;
    }
    const copy = join(reports, id, file);
    mkdirSync(dirname(copy), { recursive: true });
    if (AS_THEY_ARE.test(file)) copyFileSync(join(directory, file), copy);
    else await copyMasked(file, directory, join(reports, id));
    // Another account may upload the copy.
    chmodSync(copy, 0o644);
  }
  return { record, hasData: copied.some(isSeries), warnings };
}

/** Says why the series cannot go into the copy: they hold a secret, or `recheck` would judge them by a masked expression. */
function obstacleToSeries(directory: string, files: readonly string[]): string | undefined {
  const inLabels = secretsInLabels(join(directory, RUN_FILES.tsdb));
  if (inLabels.length > 0)
    return `a label contains a secret (${inLabels.join(', ')}): keep it out of labels, and give a request with a secret in its URL a \`name\` tag`;
  const changed = files
    .filter((file) => file.startsWith(RUN_FILES.prometheus))
    .flatMap((file) => expressionsIn(join(directory, file)))
    .find((expression) => mask(expression) !== expression);
  return changed && `a rule seems to contain a secret, and masking it would change the result: ${mask(changed)}`;
}

function expressionsIn(file: string): string[] {
  const expressions: string[] = [];
  const collect = (key: unknown, value: unknown) => {
    if (key === 'expr') expressions.push(String(value));
    return value;
  };
  orUndefined(() => parse(readFileSync(file, 'utf8'), collect));
  return expressions;
}

/** The regular files at or below `path`, relative to `directory`. A link is not followed. */
function filesBelow(directory: string, path: string): string[] {
  const status = lstatSync(join(directory, path), { throwIfNoEntry: false });
  if (status?.isFile()) return [path];
  if (!status?.isDirectory()) return [];
  return readdirSync(join(directory, path)).flatMap((name) => filesBelow(directory, join(path, name)));
}
