/**
 * Certificates of an authority of the user's own. Node trusts those in the file `NODE_EXTRA_CA_CERTS` by itself: readiness checks, hooks of the
 * manifest, reads of the checkers. What is written in Go has another variable for it.
 */
import { resolve } from 'node:path';

/** For the environment of k6 and Prometheus, which trust the system's folder of certificates besides. */
export function trustForGo({ NODE_EXTRA_CA_CERTS: file }: NodeJS.ProcessEnv): Record<string, string> {
  return file ? { SSL_CERT_FILE: resolve(file) } : {};
}

/** Codes that Node and OpenSSL give to a certificate that is not trusted, and to a port that does not speak TLS. */
const TLS_ERROR = /CERT|^ERR_TLS|^ERR_SSL|SELF_SIGNED|UNABLE_TO_(?:VERIFY|GET_ISSUER)|^EPROTO$/;

/** What is wrong with TLS, and what to do; undefined for any other error. */
export function tlsMistake(error: unknown): string | undefined {
  const { code = '', message = '' } = error as NodeJS.ErrnoException;
  if (!TLS_ERROR.test(code)) return undefined;
  return `${message.split('\n', 1)[0]} (${code}). For a certificate authority of your own, set NODE_EXTRA_CA_CERTS=<file>; if the port has no TLS, use http://`;
}
