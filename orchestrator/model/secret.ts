/** The secret of a cluster. It has a form of its own, so that it can be hidden in any text without being known. */
import { createHmac, randomBytes } from 'node:crypto';

/** `ci/copy_run.mjs` has the same pattern. */
const SECRET = /gdsecret[0-9a-f]{32}/g;

/** A Compose file is read before its run has a secret. Until then the variable has the placeholder. */
export const COMPOSE_SECRET = {
  variable: 'GAMEDAY_RUN_SECRET',
  placeholder: 'gameday-run-secret-placeholder',
} as const;

/** Letters and digits only, so it needs no quoting in a URL or a configuration file. */
export function newSecret(): string {
  return `gdsecret${randomBytes(16).toString('hex')}`;
}

/** The same secret for all who know the key, as the pods of a cluster do. */
export function secretFrom(key: string): string {
  return `gdsecret${createHmac('sha256', key).update('plan.secret').digest('hex').slice(0, 32)}`;
}

export function hasSecret(text: string): boolean {
  return text.search(SECRET) >= 0;
}

export function withoutSecrets(text: string): string {
  return text.replaceAll(SECRET, '[secret]');
}
