import { join } from 'node:path';
import type { System } from '../../../../api/system.ts';

const STORE = join(import.meta.dirname, 'store.ts');

export default {
  version: 1,
  name: 'snapshots',
  nodes: { default: 1, min: 1, max: 1 },
  ports: ['http'],
  parameters: { defect: 'none' },
  // The store is the child of a shell.
  start: ({ ports, dataDirectory }, { parameters: { defect } }) => [
    ...['sh', '-c', 'cd "$0" && "$@"; exit', dataDirectory],
    ...[process.execPath, '--no-warnings', STORE, String(ports.http), defect!],
  ],
  connect({ host, ports }) {
    const url = `http://${host}:${ports.http}`;
    return {
      write: async (key, value) =>
        (await fetch(`${url}/${new URLSearchParams({ [key]: value })}`, { method: 'PUT' })).text(),
      readAll: async () =>
        Object.fromEntries(new URLSearchParams((await (await fetch(url)).text()).replaceAll('\n', '&'))),
    };
  },
} satisfies System;
