/** PostgreSQL with a streaming standby. `sync` is its `synchronous_commit`: with `on`, commits wait for the standby. */
import pg from 'pg';
import type { System } from '../../kit/system.ts';
import { LEVELS, SELECT, TABLE, transact, UPSERT } from './sql.ts';

export default {
  version: 1,
  name: 'postgres',
  nodes: { default: 2, min: 2, max: 9 },
  ports: ['sql'],
  user: 'nobody',
  parameters: { version: '18.6', sync: 'local', isolation: 'serializable' },
  claims: ({ isolation }) => ({ isolation: LEVELS[isolation!] }),
  search: { workloads: ['list-append', 'set'], faults: ['kill', 'pause', 'partition', 'disk_stall', 'power_failure'] },
  programs: ({ version }) => [`conda:postgresql@${version}`],
  setUp({ index, dataDirectory }, { nodes: [first] }) {
    if (index === 0) return [['initdb', '--username=postgres', '--auth=trust', '--no-sync', dataDirectory]];
    const primary = ['--host', first.host, '--port', first.ports.sql, '--username=postgres'];
    const backup = ['pg_basebackup', ...primary, '--checkpoint=fast', '-RC', `--slot=s${index}`, '-D', dataDirectory];
    return [['psql', ...primary, '--command', TABLE], backup];
  },
  start({ index, host, ports, dataDirectory }, { parameters: { sync } }) {
    const commits = index === 0 ? ['--synchronous_standby_names=*', `--synchronous_commit=${sync}`] : [];
    const command = ['postgres', '-D', dataDirectory, '-h', host, '-p', ports.sql, '-k', '', ...commits];
    return { command, files: { 'pg_hba.conf': 'host all all samenet trust\nhost replication all samenet trust' } };
  },
  async connect({ host, ports }, { parameters: { isolation } }) {
    const client = new pg.Client({ host, port: ports.sql, user: 'postgres' });
    await client.connect();
    const rows = async (text: string, ...values: string[]) => (await client.query(text, values)).rows;
    return {
      role: async () => ((await rows('SELECT pg_is_in_recovery() AS standby'))[0].standby ? 'follower' : 'leader'),
      write: (key, value) => rows(UPSERT, key, value),
      read: async (key) => (await rows(SELECT, key))[0]?.value,
      readAll: () => rows('SELECT key, value FROM data'),
      transaction: (steps) => transact(rows, isolation!, steps),
      operations: { promote: () => rows('SELECT pg_promote()') },
    };
  },
} satisfies System;
