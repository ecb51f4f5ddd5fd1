/**
 * Makes Go programs trust a user's own certificate authority. Node trusts the file `NODE_EXTRA_CA_CERTS` by itself, which covers
 * readiness checks, manifest hooks and the checkers' reads, but Go needs another variable.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { textOrEmpty } from '../../basics/or_undefined.ts';

const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/**
 * Returns the variable that makes k6 and Prometheus trust that file too, in addition to the system's certificate folder. Go reads one
 * file only, so the certificates of the shell's `SSL_CERT_FILE` are joined with it.
 * @param directory returns the folder for the joined file, if one is needed
 */
export function trustForGo(shell: NodeJS.ProcessEnv, directory: () => string): Record<string, string> {
  const files = new Set(
    [shell.SSL_CERT_FILE, shell.NODE_EXTRA_CA_CERTS].flatMap((file) => (file ? resolve(file) : [])),
  );
  const [first] = files;
  if (first === undefined) return {};
  if (files.size === 1) return { SSL_CERT_FILE: first };
  const joined = resolve(directory(), 'trusted-certificates.pem');
  writeFileSync(joined, `${[...files].flatMap(certificatesIn).join('\n')}\n`);
  return { SSL_CERT_FILE: joined };
}

/** Like `trustForGo`, for a program that has no folder of a run. */
export function temporaryTrust(shell: NodeJS.ProcessEnv): { readonly variables: Record<string, string> } & Disposable {
  let folder: string | undefined;
  const variables = trustForGo(shell, () => {
    folder = mkdtempSync(join(tmpdir(), 'gameday-trust-'));
    return folder;
  });
  return { variables, [Symbol.dispose]: () => void (folder && rmSync(folder, { recursive: true, force: true })) };
}

/**
 * Returns the certificates in a file, without the private key that it may also hold. An unreadable file is ignored, as Node and Go
 * do.
 */
function certificatesIn(file: string): string[] {
  return textOrEmpty(file).match(CERTIFICATE) ?? [];
}

/** Codes that Node and OpenSSL give to a certificate that is not trusted, and to a port that does not speak TLS. */
const TLS_ERROR = /CERT|^ERR_TLS|^ERR_SSL|SELF_SIGNED|UNABLE_TO_(?:VERIFY|GET_ISSUER)|^EPROTO$/;

/** Describes a TLS error and its remedy; undefined for any other error. */
export function tlsMistake(error: unknown): string | undefined {
  const { code = '', message = '' } = error as NodeJS.ErrnoException;
  if (!TLS_ERROR.test(code)) return undefined;
  return `${message.split('\n', 1)[0]} (${code}). For a certificate authority of your own, set NODE_EXTRA_CA_CERTS=<file>; if the port has no TLS, use http://`;
}
