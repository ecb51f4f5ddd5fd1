import { expect, test } from '@jest/globals';
import { elsewhere } from './backend.ts';

test.each(['http://me:s3cret@host:8080/', 'http:/me:s3cret@host:8080', 'http:me:s3cret@host:8080'])(
  'run.json records the target %s without its password',
  (target) => {
    const targets = [target, 'http://other:8080/'];
    expect(elsewhere.flags!.recorded!({ targets }, {} as never)).toEqual({
      targets: 'http://REDACTEDX@host:8080,http://other:8080/',
    });
  },
);
