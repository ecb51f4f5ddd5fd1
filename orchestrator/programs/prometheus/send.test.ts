import { afterEach, expect, jest, test } from '@jest/globals';
import { sendSeries } from './send.ts';

afterEach(() => void jest.restoreAllMocks());

function sendRedirected(url: string, location: string) {
  const fetched = jest
    .spyOn(globalThis, 'fetch')
    .mockResolvedValueOnce(new Response(null, { status: 308, headers: { location } }))
    .mockResolvedValue(new Response(null, { status: 204 }));
  const series = [{ labels: { __name__: 'a' }, samples: [{ timeMs: 1, value: 2 }] }];
  return { fetched, sent: sendSeries({ url, shown: url, credentials: { kind: 'bearer', token: 'secret' } }, series) };
}

test.each([
  ['https://a.test/write', 'https://a.test/push'],
  ['http://a.test/write', 'https://a.test/write'],
  ['http://a.test:9090/write', 'https://a.test:9090/write'],
])('a redirect from %s to %s is followed', async (url, location) => {
  const { fetched, sent } = sendRedirected(url, location);
  await sent;
  expect(fetched.mock.calls.map(([each]) => String(each))).toEqual([url, location]);
});

test.each(['http://a.test/write', 'https://a.test:8443/write', 'https://b.test/write'])(
  'the credentials do not follow a redirect to %s, which the error names',
  async (location) => {
    const { fetched, sent } = sendRedirected('https://a.test/write', `${location}?key=k3y`);
    await expect(sent).rejects.toThrow(`redirects to ${location}: pass that address`);
    expect(fetched).toHaveBeenCalledTimes(1);
  },
);
