import { expect, test } from '@jest/globals';
import { binaryName } from './go.ts';
import { type GoName, parseProgramName } from './name.ts';

test.each([
  ['conda:postgresql@16.4', { from: 'conda', name: 'postgresql', version: '16.4' }],
  ['conda:redis-server', { from: 'conda', name: 'redis-server', version: undefined }],
  ['go:go.etcd.io/etcd/server/v3@v3.5.2', { from: 'go', name: 'go.etcd.io/etcd/server/v3', version: 'v3.5.2' }],
  ['go:example.com/tiny@1.0.0', { from: 'go', name: 'example.com/tiny', version: 'v1.0.0' }],
  [
    'maven:org.example:store_2.13@1.0-rc1',
    { from: 'maven', group: 'org.example', name: 'store_2.13', version: '1.0-rc1' },
  ],
  [
    'maven:org.example:store:1.0:all',
    { from: 'maven', group: 'org.example', name: 'store', version: '1.0', classifier: 'all' },
  ],
  ['pg_ctl', { from: 'path', name: 'pg_ctl' }],
])('%s is a name', (text, name) => {
  expect(parseProgramName(text)).toEqual(name);
});

test.each([
  ['conda:other::postgresql', 'a conda-forge package'],
  ['conda:--help', 'a conda-forge package'],
  ['conda:postgresql@', 'a conda-forge package'],
  ['conda:postgresql=16', 'such as conda:postgresql@16.4'],
  ['go:example.com/tiny', 'a Go package and its version'],
  ['go:example.com/../tiny@v1.0.0', 'a Go package and its version'],
  ['go:go.k6.io/k6@v1.0.0', 'Gameday does not build go.k6.io/k6'],
  ['go:github.com/grafana/grafana/pkg/cmd/grafana@v1.0.0', 'Gameday does not build'],
  ['maven:org.example:store', 'an exact version'],
  ['maven:store@1.0', 'a group, an artifact'],
  ['maven:org.example:store@LATEST', 'an exact version'],
  ['maven:org.example:store@[1,2)', 'an exact version'],
  ['maven:org.example:store:jar:1.0', 'an exact version'],
  ['maven:org.example:store@1</version>', 'an exact version'],
  ['postgresql@16', 'conda:PACKAGE@VERSION'],
  ['/usr/bin/redis-server', 'a name on the PATH'],
  ['', 'a name on the PATH'],
])('%j is refused', (text, reason) => {
  expect(parseProgramName(text)).toEqual(expect.stringContaining(reason));
});

test.each([
  ['go.etcd.io/etcd/server/v3', 'etcd'],
  ['example.com/store/v2', 'store'],
  ['example.com/store/cmd/stored', 'stored'],
])('the binary of %s is %s', (name, binary) => {
  expect(binaryName(parseProgramName(`go:${name}@v1.0.0`) as GoName)).toBe(binary);
});
