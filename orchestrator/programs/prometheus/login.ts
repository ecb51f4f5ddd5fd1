/**
 * Protects a Prometheus with a login that only the process which started it knows. This is needed because Prometheus
 * cannot check the header `Host`.
 */
import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';

export interface Login {
  /** The file for `--web.config.file`. */
  readonly webConfigFile: string;
  /** The value of the header `Authorization`. */
  readonly authorization: string;
}

/** Prometheus takes passwords only as bcrypt hashes, which Node cannot make. So the password is fixed, and the user's name is the secret. */
const PASSWORD = 'gameday';
const PASSWORD_HASH = '$2b$04$GamedayGamedayGamedayekP85YFvDI2qau3VqN.av92rzG9iBGUK';

export async function writeLogin(webConfigFile: string): Promise<Login> {
  const user = randomBytes(16).toString('hex');
  await writeFile(webConfigFile, JSON.stringify({ basic_auth_users: { [user]: PASSWORD_HASH } }), { mode: 0o600 });
  return { webConfigFile, authorization: `Basic ${Buffer.from(`${user}:${PASSWORD}`).toString('base64')}` };
}
