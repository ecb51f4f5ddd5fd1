/**
 * The secret of a cluster. It has a recognisable form, so that it can be masked in any text without knowing its
 * value.
 */
import { createHmac, randomBytes } from 'node:crypto';
import { CLUSTER_SECRET } from '../../basics/secrets/secrets.ts';

/** A Compose file is read before its run has a secret. Until then the variable has the placeholder. */
export const COMPOSE_SECRET = {
  variable: 'GAMEDAY_RUN_SECRET',
  placeholder: 'gameday-run-secret-placeholder',
} as const;

/** Returns a new secret. It has only letters and digits, so it needs no quoting in a URL or a configuration file. */
export function newSecret(): string {
  return `gdsecret${randomBytes(16).toString('hex')}`;
}

/** Derives a secret from a key. The pods of a cluster share the key, and so get the same secret. */
export function secretFrom(key: string): string {
  return `gdsecret${createHmac('sha256', key).update('plan.secret').digest('hex').slice(0, 32)}`;
}

export function hasSecret(text: string): boolean {
  return text.search(CLUSTER_SECRET) >= 0;
}
