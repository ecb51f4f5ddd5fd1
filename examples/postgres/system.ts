/** PostgreSQL with a streaming standby. `sync` is its `synchronous_commit`: with `on`, commits wait for the standby. */
import pg from 'pg';
import type { System } from '../../api/system.ts';
import { bank, LEVELS, SELECT, TABLE, transact, UPSERT } from './sql.ts';

const INITDB = 'echo "$PGPASSWORD" | initdb -U postgres --pwfile=/dev/stdin --auth=scram-sha-256 --no-sync "$0"';
const LOGINS = 'host all all samenet scram-sha-256\nhost replication all samenet scram-sha-256';

export default {
  version: 1,
  name: 'postgres',
  nodes: { default: 2, min: 2, max: 9 },
  ports: ['sql'],
  user: 'nobody',
  parameters: { version: '18.6', sync: 'local', isolation: 'serializable' },
  claims: ({ isolation }) => ({ isolation: LEVELS[isolation!] }),
  search: {
    workloads: ['list-append', 'bank', 'set'],
    faults: ['kill', 'pause', 'partition', 'disk_stall', 'power_failure'],
  },
  programs: ({ version }) => [`conda:postgresql@${version}`],
  setUp({ index, dataDirectory }, { nodes: [first], secret }) {
    const environment = { PGPASSWORD: secret };
    if (index === 0) return [{ command: ['sh', '-c', INITDB, dataDirectory], environment }];
    const primary = ['--host', first.host, '--port', first.ports.sql, '--username=postgres'];
    const backup = ['pg_basebackup', ...primary, '--checkpoint=fast', '-RC', `--slot=s${index}`, '-D', dataDirectory];
    return [['psql', ...primary, '--command', TABLE], backup].map((command) => ({ command, environment }));
  },
  start({ index, host, ports, dataDirectory }, { parameters: { sync } }) {
    const commits = index === 0 ? ['--synchronous_standby_names=*', `--synchronous_commit=${sync}`] : [];
    const command = ['postgres', '-D', dataDirectory, '-h', host, '-p', ports.sql, '-k', '', ...commits];
    return { command, files: { 'pg_hba.conf': LOGINS } };
  },
  async connect({ host, ports }, { parameters: { isolation }, secret }) {
    const client = new pg.Client({ host, port: ports.sql, user: 'postgres', password: secret });
    await client.connect();
    const rows = async (text: string, ...values: string[]) => (await client.query(text, values)).rows;
    return {
      role: async () => ((await rows('SELECT pg_is_in_recovery() AS standby'))[0].standby ? 'follower' : 'leader'),
      write: (key, value) => rows(UPSERT, key, value),
      delete: (key) => rows('DELETE FROM data WHERE key = $1', key),
      read: async (key) => (await rows(SELECT, key))[0]?.value,
      readAll: () => rows('SELECT key, value FROM data'),
      transaction: (steps) => transact(rows, isolation!, steps),
      ...bank(rows, isolation!),
      operations: { promote: () => rows('SELECT pg_promote()') },
    };
  },
} satisfies System;
