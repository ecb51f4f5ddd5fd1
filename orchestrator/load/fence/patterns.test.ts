import assert from 'node:assert/strict';
import { test } from '@jest/globals';
import * as fc from 'fast-check';
import { covers } from '../../model/allow.ts';
import { matchingKey } from '../../model/routes.ts';
import { fenceOptions } from './patterns.ts';

// Few letters give names that share long endings.
const label = fc.stringMatching(/^[ab1]([ab1]|-[ab1]){0,2}$/);
// The last label of a name is not a number.
const name = fc
  .array(label, { minLength: 1, maxLength: 3 })
  .map((labels) => labels.join('.').replace(/(?<=^|\.)\d+$/, 'a$&'));
const address = fc.array(fc.constantFrom(1, 11, 2), { minLength: 4, maxLength: 4 }).map((numbers) => numbers.join('.'));
const host = fc.oneof(name, name, address);
const entry = fc.oneof(
  host,
  label.map((domain) => `*.a${domain}`),
);

test('k6 looks up exactly the open hosts itself, on any port', async () => {
  const cases = [fc.array(entry, { maxLength: 3 }), fc.array(host, { minLength: 30, maxLength: 30 })] as const;
  const property = fc.property(...cases, (open, others) => {
    const { hosts, blockHostnames = [] } = fenceOptions({ routes: {}, open, needsIPv6: false, sink: 'sink' });
    const keys = Object.keys(hosts);
    const near = open.flatMap((each) => ['', 'a', 'a-', 'a--', 'a.'].map((before) => before + each.replace('*', 'b')));
    for (const called of [...open, ...near, ...others].filter((each) => !/^\*|[a-z].*\.\d+$/.test(each))) {
      const isName = !/^\d+(\.\d+){3}$/.test(called);
      const isBlocked = isName && matchingKey(blockHostnames, called) !== undefined;
      const key = matchingKey(keys, `${called}:8443`) ?? matchingKey(keys, called);
      const isOpen = covers(
        open.map((each) => ({ host: each })),
        { host: called },
      );
      assert.equal(!isBlocked && key === undefined, isOpen, `${called} with ${open}`);
    }
  });
  await fc.assert(property, { seed: 99, numRuns: 60 });
});
