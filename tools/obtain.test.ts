import { readFile, writeFile } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { obtain, type ToolName, type ToolProgress, ToolUnavailableError } from './obtain.ts';
import { describeProgress } from './progress.ts';
import type { Limits, Surroundings } from './surroundings.ts';
import { survey } from './survey.ts';
import { folderForEachTest, writeExecutable } from './testing/folders.ts';
import { cachedFiles, fakeMachine } from './testing/machine.ts';
import { fakeBinary, type LocalServer, packArchive, serveProxy, serveRelease } from './testing/release_server.ts';

const K6 = fakeBinary('k6 v1.2.3 (go1.26, linux/amd64)');
const K6_LINUX = 'k6-v1.2.3-linux-amd64.tar.gz';
const K6_MAC = 'k6-v1.2.3-macos-arm64.zip';
const PROMETHEUS_LINUX = 'prometheus-3.15.0.linux-amd64.tar.gz';
const TOXIPROXY_LINUX = 'toxiproxy-server-linux-amd64';

const home = folderForEachTest();
let open: AsyncDisposableStack;
beforeEach(() => {
  open = new AsyncDisposableStack();
});
afterEach(() => open.disposeAsync());

/** A machine with a home of its own, no tools and no Go. */
function machine(environment: Record<string, string> = {}, platform = 'linux-x64'): Surroundings {
  return fakeMachine({ HOME: home, PATH: join(home, 'bin'), GRAFANA_HOME: home, ...environment }, platform);
}

async function release(...parameters: Parameters<typeof serveRelease>): Promise<LocalServer> {
  return open.use(await serveRelease(...parameters));
}

async function goodFiles(): Promise<Map<string, Buffer>> {
  const prometheus = fakeBinary('prometheus, version 3.15.0 (branch: HEAD)');
  const promtool = fakeBinary('promtool, version 3.15.0 (branch: HEAD)');
  return new Map([
    [K6_LINUX, await packArchive(K6_LINUX, { k6: K6 })],
    [K6_MAC, await packArchive(K6_MAC, { k6: K6 })],
    [PROMETHEUS_LINUX, await packArchive(PROMETHEUS_LINUX, { prometheus, promtool })],
  ]);
}

async function failure(names: ToolName[], surroundings: Surroundings): Promise<ToolUnavailableError> {
  const error = await obtain(names, { surroundings }).catch((reason: unknown) => reason);
  expect(error).toBeInstanceOf(ToolUnavailableError);
  return error as ToolUnavailableError;
}

function reasonOf(error: ToolUnavailableError, way: string): string {
  return error.failures[0]?.attempts.find((attempt) => attempt.way === way)?.reason ?? `no attempt ${way}`;
}

describe('what the machine has', () => {
  test('an environment variable wins, whatever its version', async () => {
    const path = writeExecutable(home, 'mine', fakeBinary('etcd Version: 3.9.1'));
    const tools = await obtain(['etcd'], { surroundings: machine({ GAMEDAY_ETCD: path }) });
    expect(tools.get('etcd')).toEqual({ name: 'etcd', version: '3.9.1', path, source: 'environment' });
  });

  test('an environment variable that does not work is an error, not replaced by something else', async () => {
    writeExecutable(home, 'bin/k6', K6);
    const error = await failure(['k6'], machine({ GAMEDAY_K6: '/nowhere/k6', PATH: join(home, 'bin') }));
    expect(error.message).toContain('GAMEDAY_K6  /nowhere/k6 does not exist');
    expect(error.message).toContain('What to do: correct or unset GAMEDAY_K6.');
  });

  test('the PATH counts when its version is in range', async () => {
    const path = writeExecutable(home, 'bin/etcd', fakeBinary('etcd Version: 3.6.1'));
    const tools = await obtain(['etcd'], { surroundings: machine({ PATH: join(home, 'bin') }) });
    expect(tools.get('etcd')).toEqual({ name: 'etcd', version: '3.6.1', path, source: 'path' });
  });

  test('the PATH is passed over when its version is out of range', async () => {
    writeExecutable(home, 'bin/k6', fakeBinary('k6 v0.57.0 (go1.23)'));
    const server = await release(new Map());
    const PATH = join(home, 'bin');
    const error = await failure(['k6'], machine({ PATH, GAMEDAY_MIRROR: server.url }));
    expect(reasonOf(error, 'PATH')).toMatch(/bin\/k6 is version 0\.57\.0, not in the range >=1\.2\.0 <3/);
  });

  test('kubectl of a cloud counts, whatever its version ends in', async () => {
    const path = writeExecutable(home, 'bin/kubectl', fakeBinary('Client Version: v1.31.2-eks-94953ac'));
    const tools = await obtain(['kubectl'], { surroundings: machine({ PATH: join(home, 'bin') }) });
    expect(tools.get('kubectl')).toEqual({ name: 'kubectl', version: '1.31.2', path, source: 'path' });
  });

  test('the survey tells what was found and what would be tried, and obtains nothing', async () => {
    const path = writeExecutable(home, 'bin/k6', K6);
    const server = await release(await goodFiles());
    const PATH = join(home, 'bin');
    const rows = await survey(machine({ PATH, GAMEDAY_MIRROR: server.url }));
    expect(rows.map(({ name }) => name)).toEqual([
      'k6',
      'prometheus',
      'promtool',
      'toxiproxy-server',
      'etcd',
      'nats-server',
      'alertmanager',
      'amtool',
      'otelcol-contrib',
      'jaeger',
      'grafana',
      'micromamba',
      'rocksdb',
    ]);
    expect(rows[0]?.found).toMatchObject({ path, version: '1.2.3', source: 'path', inRange: true });
    expect(rows[1]).toMatchObject({
      variable: 'GAMEDAY_PROMETHEUS',
      accepts: '>=3.15.0 <4',
      next: [expect.stringContaining(PROMETHEUS_LINUX), expect.stringContaining('install Go')],
    });
    expect(rows[1]?.found).toBeUndefined();
    expect(rows.slice(0, 6).map(({ obtainable }) => obtainable)).toEqual([true, true, true, true, true, true]);
    expect(server.requests).toEqual([]);
  });

  test('the survey tells a tool that nothing can get from one that is to be obtained', async () => {
    const PATH = home;
    const named = await survey(machine({ PATH, GAMEDAY_K6: join(home, 'nowhere') }));
    expect(named.filter(({ obtainable }) => !obtainable).map(({ name }) => name)).toEqual(['k6', 'rocksdb']);
    const strange = await survey(machine({ PATH }, 'sunos-sparc'));
    expect(strange.map(({ obtainable }) => obtainable)).not.toContain(true);
    writeExecutable(home, 'npm', '');
    expect((await survey(machine({ PATH }))).at(-1)).toMatchObject({
      next: [expect.stringMatching(/^get rocksdb .* with npm$/)],
      obtainable: true,
    });
  });
});

describe('from a release', () => {
  test('a file that is no archive is the binary itself', async () => {
    const files = new Map([[TOXIPROXY_LINUX, Buffer.from(fakeBinary('toxiproxy-server version 2.11.0'))]]);
    const server = await release(files);
    const tools = await obtain(['toxiproxy-server'], { surroundings: machine({ GAMEDAY_MIRROR: server.url }) });
    expect(tools.get('toxiproxy-server')).toMatchObject({ version: '2.11.0', source: 'release' });
    expect(cachedFiles(home)).toEqual(['toxiproxy/2.11.0/toxiproxy-server']);
  });

  test('archives of both kinds are checked, unpacked and cached; only the tools are kept', async () => {
    const server = await release(await goodFiles());
    const progress: ToolProgress[] = [];
    const surroundings = machine({ GAMEDAY_MIRROR: `${server.url}/` });
    const tools = await obtain(['k6', 'prometheus', 'promtool'], {
      surroundings,
      onProgress: (line) => void progress.push(line),
    });
    expect([...tools.values()].map(({ name, version, source }) => [name, version, source])).toEqual([
      ['k6', '1.2.3', 'release'],
      ['prometheus', '3.15.0', 'release'],
      ['promtool', '3.15.0', 'release'],
    ]);
    expect(cachedFiles(home)).toEqual(['k6/1.2.3/k6', 'prometheus/3.15.0/prometheus', 'prometheus/3.15.0/promtool']);
    expect(server.requests).toContain(`/prometheus/prometheus/releases/download/v3.15.0/${PROMETHEUS_LINUX}`);
    const archives = server.requests.filter((path) => path.endsWith(PROMETHEUS_LINUX));
    expect(archives).toHaveLength(1);
    const size = (await goodFiles()).get(K6_LINUX)?.length;
    expect(progress).toContainEqual(
      expect.objectContaining({ label: 'k6', step: 'downloading', totalBytes: expect.closeTo(size ?? 0, -2) }),
    );

    const again = await obtain(['k6'], { surroundings });
    expect(again.get('k6')?.source).toBe('cache');
    const mac = await obtain(['k6'], {
      surroundings: machine({ HOME: join(home, 'mac'), GAMEDAY_MIRROR: server.url }, 'darwin-arm64'),
    });
    expect(mac.get('k6')?.source).toBe('release');
    expect(server.requests.at(-1)).toContain(K6_MAC);
  });

  test('a cached binary that does not run is replaced', async () => {
    writeExecutable(home, '.cache/gameday/tools/k6/1.2.3/k6', 'garbage');
    const server = await release(await goodFiles());
    const tools = await obtain(['k6'], { surroundings: machine({ GAMEDAY_MIRROR: server.url }) });
    expect(tools.get('k6')?.source).toBe('release');
    expect(cachedFiles(home)).toEqual(['k6/1.2.3/k6']);
  });

  test.each<[string, (path: string, response: ServerResponse) => void, RegExp]>([
    [
      'a wrong checksum',
      (path, response) => {
        if (path.endsWith('checksums.txt')) response.writeHead(200).end(`${'0'.repeat(64)}  ${K6_LINUX}\n`);
      },
      /has the wrong checksum: sha256 is [0-9a-f]{64}, but .*checksums\.txt has 0{64}/,
    ],
    [
      'a list without the archive',
      (path, response) => void (path.endsWith('checksums.txt') && response.writeHead(200).end('hello\n')),
      /has no checksum for k6-v1\.2\.3-linux-amd64\.tar\.gz/,
    ],
    ['a missing release', (_, response) => void response.writeHead(404).end(), /checksums\.txt: HTTP 404 Not Found/],
    [
      'a missing archive',
      (path, response) => void (path.endsWith('.gz') && response.writeHead(404).end()),
      /amd64\.tar\.gz: HTTP 404 Not Found/,
    ],
    [
      'a body that is cut off',
      (path, response) => {
        if (!path.endsWith('.gz')) return;
        response.writeHead(200, { 'content-length': 1000 }).write('x', () => response.destroy());
      },
      /amd64\.tar\.gz: /,
    ],
  ])('%s: the reason is told, nothing is left behind', async (_, behaviour, reason) => {
    const server = await release(await goodFiles(), behaviour);
    const error = await failure(['k6'], machine({ GAMEDAY_MIRROR: server.url }));
    expect(reasonOf(error, 'release')).toMatch(reason);
    expect(reasonOf(error, 'release')).toContain(server.url);
    expect(cachedFiles(home)).toEqual([]);
  });

  test.each<[string, Partial<Limits>, (path: string, response: ServerResponse) => void, RegExp]>([
    [
      'a server that never answers',
      { response: 300 },
      (_, response) => void response.setHeader('x-left-open', '1'),
      /no answer within 0\.3 s/,
    ],
    [
      'a body that stalls',
      { stall: 300 },
      (path, response) => {
        if (path.endsWith('.gz')) response.writeHead(200, { 'content-length': 1000 }).write('x'.repeat(10));
      },
      /no data for 0\.3 s after 10 bytes/,
    ],
  ])('%s is not awaited for ever', async (_, limits, behaviour, reason) => {
    const server = await release(await goodFiles(), behaviour);
    const patient = machine({ GAMEDAY_MIRROR: server.url });
    const error = await failure(['k6'], { ...patient, limits: { ...patient.limits, ...limits } });
    expect(reasonOf(error, 'release')).toMatch(reason);
    expect(cachedFiles(home)).toEqual([]);
  });

  test.each([
    ['an archive without the tool', { other: K6 }, /does not contain k6/],
    [
      'a tool that calls itself another version',
      { k6: fakeBinary('k6 v2.1.0') },
      /is version 2\.1\.0, expected 1\.2\.3/,
    ],
  ])('%s is refused', async (_, binaries, reason) => {
    const server = await release(new Map([[K6_LINUX, await packArchive(K6_LINUX, binaries)]]));
    const error = await failure(['k6'], machine({ GAMEDAY_MIRROR: server.url }));
    expect(reasonOf(error, 'release')).toMatch(reason);
    expect(cachedFiles(home)).toEqual([]);
  });

  test('a file that is no archive is refused even with the right checksum', async () => {
    const server = await release(new Map([[K6_LINUX, Buffer.from('<html>log in first</html>')]]));
    const error = await failure(['k6'], machine({ GAMEDAY_MIRROR: server.url }));
    expect(reasonOf(error, 'release')).toMatch(/TAR|archive|k6/i);
    expect(cachedFiles(home)).toEqual([]);
  });

  test('without a way the message lists every attempt and the remedy', async () => {
    const { url } = await release(new Map());
    const error = await failure(['k6', 'promtool'], machine({ GAMEDAY_MIRROR: url }, 'freebsd-x64'));
    expect(error.code).toBe('TOOL_UNAVAILABLE');
    expect(error.message).toBe(
      [
        'cannot install k6:',
        '  GAMEDAY_K6   not set',
        '  PATH         no k6 on it',
        `  cache        ${home}/.cache/gameday/tools/k6/1.2.3/k6 does not exist`,
        '  release      no release of k6 for freebsd-x64 (there are: linux-x64, linux-arm64, darwin-x64, darwin-arm64)',
        '  conda-forge  cannot install micromamba: no release of micromamba for freebsd-x64 (there are: linux-x64, linux-arm64, darwin-x64, darwin-arm64)',
        'What to do: install k6 (https://grafana.com/docs/k6/latest/set-up/install-k6/), or give access to github.com (HTTPS_PROXY, or GAMEDAY_MIRROR=<base URL that mirrors https://github.com>), or put micromamba, mamba or conda on the PATH, or set GAMEDAY_K6 to a binary of version >=1.2.0 <3.',
        'cannot install promtool:',
        '  GAMEDAY_PROMTOOL  not set',
        '  PATH              no promtool on it',
        `  cache             ${home}/.cache/gameday/tools/prometheus/3.15.0/promtool does not exist`,
        '  release           no release of prometheus for freebsd-x64 (there are: linux-x64, linux-arm64, darwin-x64, darwin-arm64)',
        '  go build          there is no go on the PATH, and installing it from conda-forge failed: cannot install micromamba: no release of micromamba for freebsd-x64 (there are: linux-x64, linux-arm64, darwin-x64, darwin-arm64)',
        'What to do: give access to github.com (HTTPS_PROXY, or GAMEDAY_MIRROR=<base URL that mirrors https://github.com>), or install Go (https://go.dev/dl) or micromamba, or set GAMEDAY_PROMTOOL to a binary of version >=3.15.0 <4.',
      ].join('\n'),
    );
  });

  test('a refused connection is told with its address', async () => {
    const gone = await serveRelease(new Map());
    await gone[Symbol.asyncDispose]();
    const error = await failure(['k6'], machine({ GAMEDAY_MIRROR: gone.url }));
    expect(reasonOf(error, 'release')).toContain(`ECONNREFUSED ${new URL(gone.url).host}`);
  });

  test('a cache that cannot be written is told', async () => {
    await writeFile(join(home, 'file'), '');
    const error = await failure(['k6'], machine({ XDG_CACHE_HOME: join(home, 'file') }));
    expect(error.failures[0]?.attempts.at(-1)?.reason).toMatch(/^cannot write .*file\/gameday\/tools: ENOTDIR/);
    expect(error.message).toContain('What to do: make that directory writable, or set XDG_CACHE_HOME to one that is');
  });
});

describe('behind a proxy', () => {
  test.each(['HTTP_PROXY', 'http_proxy'])('%s is used', async (variable) => {
    const server = await release(await goodFiles());
    const proxy = open.use(await serveProxy(server));
    const surroundings = machine({ GAMEDAY_MIRROR: 'http://releases.invalid', [variable]: proxy.url });
    const tools = await obtain(['k6'], { surroundings });
    expect(tools.get('k6')?.source).toBe('release');
    expect(new Set(proxy.requests)).toEqual(new Set(['releases.invalid']));
  });

  test('HTTPS_PROXY is used for https, and a failing tunnel is told', async () => {
    const server = await release(await goodFiles());
    const proxy = open.use(await serveProxy(server));
    const error = await failure(['k6'], machine({ HTTPS_PROXY: proxy.url }));
    // For k6, and then for micromamba.
    expect(proxy.requests).toEqual(['github.com:443', 'github.com:443']);
    expect(reasonOf(error, 'release')).toMatch(/^https:\/\/github\.com\/.*(SSL|TLS)/i);
  });

  test('NO_PROXY goes around it', async () => {
    const server = await release(await goodFiles());
    const proxy = open.use(await serveProxy(server));
    const surroundings = machine({
      GAMEDAY_MIRROR: server.url,
      HTTP_PROXY: proxy.url,
      NO_PROXY: 'localhost,127.0.0.1',
    });
    const tools = await obtain(['k6'], { surroundings });
    expect(tools.get('k6')?.source).toBe('release');
    expect(proxy.requests).toEqual([]);
  });
});

describe('two at once, and interrupted', () => {
  test('concurrent runs download once', async () => {
    const server = await release(await goodFiles());
    const surroundings = machine({ GAMEDAY_MIRROR: server.url });
    const results = await Promise.all([1, 2, 3].map(() => obtain(['k6'], { surroundings })));
    const sources = results.map((tools) => tools.get('k6')?.source).sort();
    expect(sources).toEqual(['cache', 'cache', 'release']);
    expect(server.requests.filter((path) => path.endsWith('.gz'))).toHaveLength(1);
  });

  test('an abort ends the download at once and leaves nothing; what a killed run left is removed', async () => {
    writeExecutable(home, '.cache/gameday/tools/k6/.tmp-killed/k6', 'half');
    const server = await release(await goodFiles(), (path, response) => {
      if (path.endsWith('.gz')) response.writeHead(200, { 'content-length': 1000 }).write('x'.repeat(10));
    });
    const controller = new AbortController();
    const surroundings = machine({ GAMEDAY_MIRROR: server.url });
    const running = obtain(['k6'], {
      surroundings,
      signal: controller.signal,
      onProgress: ({ step }) => step === 'downloading' && controller.abort(new Error('interrupted')),
    });
    await expect(running).rejects.toThrow('interrupted');
    expect(cachedFiles(home)).toEqual([]);
  });
});

describe('from the pinned module', () => {
  const GO = '#!/bin/sh\nPATH=/usr/bin:/bin\n[ "$1" != version ] || exec echo go version go1.99.0';
  /** A `go` that has a module to download, two packages to compile, and writes the script `binary` to wherever `-o` says. */
  const fakeGo = (binary: string, work = '') => `${GO}
[ -f go.mod ] || exit 1
if [ "$1" = list ]; then
  echo "go: downloading example.org/module v1.0.0" >&2
  printf 'runtime\\nexample.org/module\\n'
  exit
fi
echo runtime >&2
${work}
while [ "$1" != "-o" ]; do shift; done
cat > "$2" <<'BINARY'
${binary}BINARY
chmod 755 "$2"
`;

  test('go build comes last, says why and how far it is', async () => {
    writeExecutable(home, 'bin/go', fakeGo(fakeBinary('etcd Version: 3.7.5')));
    const server = await release(new Map());
    const progress: string[] = [];
    const surroundings = machine({ PATH: join(home, 'bin'), GAMEDAY_MIRROR: server.url });
    const tools = await obtain(['etcd'], {
      surroundings,
      onProgress: (line) => void progress.push(describeProgress(line)),
    });
    expect(tools.get('etcd')).toMatchObject({ version: '3.7.5', source: 'built' });
    expect(cachedFiles(home)).toEqual(['etcd/3.7.5/etcd']);
    const steps = [
      /^etcd: the download failed \(http.*HTTP 404 Not Found\), so it is built from source, once/,
      /^etcd: building from source, downloading example\.org\/module v1\.0\.0$/,
      /^etcd: building from source, 1 of 2 packages in \d+ s$/,
      /^etcd 3\.7\.5 \(built\)$/,
    ];
    expect(progress).toEqual(expect.arrayContaining(steps.map((step) => expect.stringMatching(step))));
  });

  test('builds run one after the other, and what is in the cache beside them stays', async () => {
    const log = join(home, 'log');
    const promtool = writeExecutable(
      home,
      '.cache/gameday/tools/prometheus/3.15.0/promtool',
      fakeBinary('promtool, version 3.15.0'),
    );
    const binary = `#!/bin/sh\ncase $0 in *etcd) echo etcd Version: 3.7.5;; *) echo prometheus, version 3.15.0;; esac\n`;
    writeExecutable(home, 'bin/go', fakeGo(binary, `echo begin >> ${log}; sleep 0.3; echo end >> ${log}`));
    const server = await release(new Map());
    const surroundings = machine({ PATH: join(home, 'bin'), GAMEDAY_MIRROR: server.url });
    await obtain(['etcd', 'prometheus', 'promtool'], { surroundings });
    expect(await readFile(log, 'utf8')).toBe('begin\nend\nbegin\nend\n');
    expect(cachedFiles(home)).toEqual([
      'etcd/3.7.5/etcd',
      'prometheus/3.15.0/prometheus',
      'prometheus/3.15.0/promtool',
    ]);
    expect(await readFile(promtool, 'utf8')).toBe(fakeBinary('promtool, version 3.15.0'));
  });

  test('a failing build is told with what Go said', async () => {
    writeExecutable(home, 'bin/go', `${GO}\necho "go: errors parsing go.mod" >&2; exit 1\n`);
    const server = await release(new Map());
    const error = await failure(['etcd'], machine({ PATH: join(home, 'bin'), GAMEDAY_MIRROR: server.url }));
    expect(reasonOf(error, 'go build')).toMatch(/go list in .*tools\/etcd failed: go: errors parsing go\.mod/);
    expect(cachedFiles(home)).toEqual([]);
  });

  test('an abort ends Go and its children', async () => {
    // The sleeping child holds Go's stderr, whose end is awaited: this test ends only when both are gone.
    writeExecutable(home, 'bin/go', `${GO}\nsleep 600 &\necho "go: downloading x" >&2; wait\n`);
    const server = await release(new Map());
    const controller = new AbortController();
    const surroundings = machine({ PATH: join(home, 'bin'), GAMEDAY_MIRROR: server.url });
    const running = obtain(['etcd'], {
      surroundings,
      signal: controller.signal,
      onProgress: ({ detail }) => detail.includes('downloading x') && controller.abort(new Error('interrupted')),
    });
    await expect(running).rejects.toThrow('interrupted');
    expect(cachedFiles(home)).toEqual([]);
  });
});
