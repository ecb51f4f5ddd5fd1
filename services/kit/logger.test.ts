import { describe, expect, test } from '@jest/globals';
import { createLogger, type LogLevel } from './logger.ts';

function capture(level: LogLevel = 'info') {
  const lines: Record<string, unknown>[] = [];
  const stream = { write: (line: string) => void lines.push(JSON.parse(line)) };
  return { lines, logger: createLogger({ level, bindings: { system: 'kv', node: 2 }, stream }) };
}

describe('createLogger', () => {
  test('a line has time, level by name and the bindings', () => {
    const { lines, logger } = capture();
    logger.warn({ peer: 1 }, 'lost');
    logger.debug('not shown');
    expect(lines).toEqual([
      { level: 'warn', time: expect.stringMatching(/^\d{4}-.*Z$/), system: 'kv', node: 2, peer: 1, msg: 'lost' },
    ]);
  });

  test('secrets never reach a line, however they are nested', () => {
    const { lines, logger } = capture();
    logger.info({
      token: 's3cret',
      request: { headers: { authorization: 'Bearer s3cret' } },
      config: { adminToken: 's3cret' },
    });
    expect(JSON.stringify(lines)).not.toContain('s3cret');
    expect(JSON.stringify(lines)).toContain('[redacted]');
  });
});
