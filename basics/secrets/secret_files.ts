/** Recognises the files that hold secrets, and learns the secrets in the text of a file. */
import { basename } from 'node:path';
import { parseEnv } from 'node:util';
import { knownSecrets } from './mask.ts';
import { isSecretName, looksRandom, type TextKind } from './secret_patterns.ts';

/** A setting, flag or variable that names a file: `password_file: a.txt`, `--token-file a.txt`. */
const FILE_SETTING =
  /(?<![\w.-])([\w.-]{1,80}?)[_.-]?(?:file|path)(?:\\"|["'=:, \t]){1,9}((?:\$\{\w+\}|[\p{L}\w./@$-])+)/giu;
/** A longer file is a list, and no single secret. */
const SECRET_LENGTH_MAX = 10_000;

/** @param isSecret whether the file is used as a secret, whatever its name says */
export function learnFileText(file: string, text: string, isSecret = false): void {
  const secrets = knownSecrets();
  const name = basename(file);
  const cells = secretCells(file, text);
  for (const cell of cells) secrets.add(name, cell);
  if (cells.length > 0) return;
  // The words of a manual are no values.
  secrets.learnText(text, file.endsWith('.md') ? 'code' : kindOf(file));
  if (!isSecret && !isSecretFile(file)) return;
  secrets.learnVariables(parseEnv(text), true);
  if (isEnvironmentFile(file)) return;
  if (text.length < SECRET_LENGTH_MAX) secrets.add(name, text.trim());
  for (const word of text.split(/[\s"',:;.]+/).filter(looksRandom)) secrets.add(name, word);
  // PgBouncer's list of users.
  for (const [, password] of text.matchAll(/^"[^"\n]+" +"([^"\n]+)"/gm)) secrets.add(name, password!);
}

/** Returns the paths of the files that a configuration or a command uses as secrets. */
export function secretFilesOfSettings(text: string): string[] {
  return [...text.matchAll(FILE_SETTING)]
    .filter(([, name]) => isSecretName(name!) || /^(--env|-*key|PGPASS)$/.test(name!))
    .map(([, , path]) => path!);
}

export function kindOf(file: string): TextKind {
  return /\.([cm]?[jt]sx?|json|py|go|rs|rb|java|kt|scala|cs|c|cc|cpp|h|php|lua|exs?|sql|proto|html)$/.test(file)
    ? 'code'
    : 'text';
}

export function isEnvironmentFile(file: string): boolean {
  return /^\.env|\.env$/.test(basename(file));
}

/** Returns the values in those columns of a CSV file that are named like a secret. */
export function secretCells(file: string, text: string): string[] {
  if (!/\.[ct]sv$/.test(file)) return [];
  const separator = /[,;\t]/.exec(text)?.[0] ?? ',';
  const cellsOf = (line: string) => line.split(separator).map((cell) => cell.trim().replace(/^"|"$/g, ''));
  const [header = '', ...rows] = text.split('\n');
  const isSecret = cellsOf(header).map(isSecretName);
  return isSecret.includes(true) ? rows.flatMap((row) => cellsOf(row).filter((_, column) => isSecret[column])) : [];
}

/** Whether the whole file is a secret. */
export function isSecretFile(file: string): boolean {
  const name = basename(file);
  if (isEnvironmentFile(file) || /\/\.(ssh|aws|kube|gnupg)\/|\/\.docker\/config\.json$/.test(file)) return true;
  if (
    /\.(key|p12|pfx|jks|tfstate|tfvars)$|key\.pem$|^id_(rsa|ed25519|ecdsa)|^\.(npmrc|netrc)$|^\.?pgpass(\.conf)?$|\.(cookie|creds)$|(key|pw)file$|^userlist\.txt$|kubeconfig/.test(
      name,
    )
  )
    return true;
  const isData = /^\.?[^.]+$|\.(txt|json|ya?ml|csv)$/.test(name);
  return (
    isData && (/(secret|passw(or)?d|credential|token|api.?key)s?(\.|$)/i.test(name) || /\/secrets\/[^/]+$/.test(file))
  );
}
