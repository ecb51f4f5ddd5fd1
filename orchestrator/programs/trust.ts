/**
 * Support for a user's own certificate authority. Node trusts the file `NODE_EXTRA_CA_CERTS` by itself, which covers
 * readiness checks, manifest hooks and the checkers' reads. Go programs need another variable.
 */
import { resolve } from 'node:path';

/** The variable that makes k6 and Prometheus trust the same file, in addition to the system's certificate folder. */
export function trustForGo({ NODE_EXTRA_CA_CERTS: file }: NodeJS.ProcessEnv): Record<string, string> {
  return file ? { SSL_CERT_FILE: resolve(file) } : {};
}

/** Codes that Node and OpenSSL give to a certificate that is not trusted, and to a port that does not speak TLS. */
const TLS_ERROR = /CERT|^ERR_TLS|^ERR_SSL|SELF_SIGNED|UNABLE_TO_(?:VERIFY|GET_ISSUER)|^EPROTO$/;

/** Describes a TLS error and its remedy; undefined for any other error. */
export function tlsMistake(error: unknown): string | undefined {
  const { code = '', message = '' } = error as NodeJS.ErrnoException;
  if (!TLS_ERROR.test(code)) return undefined;
  return `${message.split('\n', 1)[0]} (${code}). For a certificate authority of your own, set NODE_EXTRA_CA_CERTS=<file>; if the port has no TLS, use http://`;
}
