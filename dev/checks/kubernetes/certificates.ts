import { mkdir } from 'node:fs/promises';
import { run } from './command.ts';
import { NODE_ADDRESS, STATE } from './layout.ts';

const FOLDER = `${STATE}/pki`;

/** `server` serves, `admin` may do everything, `accounts` signs the tokens of service accounts. */
type Holder = 'authority' | 'server' | 'admin' | 'accounts';

export const certificateOf = (holder: Holder) => `${FOLDER}/${holder}.crt`;
export const keyOf = (holder: Holder) => `${FOLDER}/${holder}.key`;

const SERVER_NAMES = `IP:127.0.0.1,IP:${NODE_ADDRESS},IP:10.96.0.1,DNS:kubernetes.default.svc,DNS:kubernetes.default.svc.cluster.local`;

export async function createCertificates(): Promise<void> {
  await mkdir(FOLDER, { mode: 0o700 });
  const signed = ['-CA', certificateOf('authority'), '-CAkey', keyOf('authority')];
  const leaf = [...signed, '-addext', 'basicConstraints=CA:FALSE'];
  await create('authority', '/CN=gameday-tests', []);
  await create('server', '/CN=server', [...leaf, '-addext', `subjectAltName=${SERVER_NAMES}`]);
  await create('admin', '/O=system:masters/CN=admin', leaf);
  await create('accounts', '/CN=accounts', leaf);
}

async function create(holder: Holder, subject: string, more: readonly string[]): Promise<void> {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', keyOf(holder)];
  await run([
    'openssl',
    'req',
    '-x509',
    ...key,
    '-out',
    certificateOf(holder),
    '-days',
    '365',
    '-subj',
    subject,
    ...more,
  ]);
}
