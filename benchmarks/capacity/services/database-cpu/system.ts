import type { System } from '../../../../api/system.ts';

const INITDB = 'echo "$PGPASSWORD" | initdb -U postgres --pwfile=/dev/stdin --auth=scram-sha-256 --no-sync "$0"';
const SCHEMA = 'postgres --single -j -c exit_on_error=on -D "$0" postgres < schema.sql';
// The database has one core, as on a small instance.
const ONE_CORE = ['taskset', '--cpu-list', '0'];

export default {
  version: 1,
  name: 'reports',
  nodes: 1,
  programs: ['conda:postgresql@18.6'],
  groups: {
    db: {
      nodes: 1,
      ports: ['sql'],
      user: 'nobody',
      setUp: ({ dataDirectory }, { secret }) => [
        { command: ['sh', '-c', INITDB, dataDirectory], environment: { PGPASSWORD: secret } },
        ['sh', '-c', SCHEMA, dataDirectory],
      ],
      start: ({ host, ports, dataDirectory }) => [
        ...ONE_CORE,
        'postgres',
        '-D',
        dataDirectory,
        '-h',
        host,
        '-p',
        ports.sql,
        '-k',
        '',
      ],
    },
  },
  ports: ['http'],
  start: (node, { groups, secret }) => {
    const db = groups.db![0]!;
    return {
      command: 'node',
      arguments: ['server.mjs'],
      environment: {
        PORT: String(node.ports.http),
        PGHOST: db.host,
        PGPORT: String(db.ports.sql),
        PGUSER: 'postgres',
        PGPASSWORD: secret,
      },
    };
  },
  paths: { ready: '/health' },
  defaultScenario: 'load',
} satisfies System;
