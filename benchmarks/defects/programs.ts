/** Builds the programs of the defects into the tool cache, and makes the empty images in which they run. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { obtain } from '../../tools/obtain.ts';
import { cacheDirectory } from '../../tools/places.ts';

const BUILDS = {
  node: 'npm install --no-audit --no-fund --ignore-scripts',
  python: 'python3 -m pip install --quiet --target packages --requirement requirements.txt',
  go: 'CGO_ENABLED=0 GOWORK=off go build -buildvcs=false -o bin/ ./...',
  java: `mvn --quiet dependency:copy-dependencies -DoutputDirectory=jars && javac --release 25 -cp 'jars/*' -d classes *.java`,
};

const IMAGES = ['shop', 'redis', 'postgres', 'nats'].map((name) => `gameday-defects/${name}`);

/** Returns the folder that containers see as `/app`. It is built once for each state of the source. */
export async function buildPrograms(): Promise<string> {
  const hash = createHash('sha256');
  const files = fs.globSync(`{${Object.keys(BUILDS)}}/**/*.*`, { cwd: import.meta.dirname });
  for (const file of files.sort()) hash.update(fs.readFileSync(join(import.meta.dirname, file)));
  const programs = join(cacheDirectory(process.env), 'defects', hash.digest('hex').slice(0, 12));
  if (fs.existsSync(programs)) return programs;
  const unfinished = `${programs}.${process.pid}`;
  try {
    for (const [language, command] of Object.entries(BUILDS)) {
      fs.cpSync(join(import.meta.dirname, language), join(unfinished, language), { recursive: true });
      execFileSync('sh', ['-c', command], { cwd: join(unfinished, language), stdio: ['ignore', 2, 2] });
    }
    fs.copyFileSync((await obtain(['nats-server'])).get('nats-server')!.path, join(unfinished, 'nats-server'));
    fs.renameSync(unfinished, programs);
  } finally {
    fs.rmSync(unfinished, { recursive: true, force: true });
  }
  return programs;
}

/** The images have only what the programs of Debian need beside `/usr`, which the containers mount. */
export function importImages(): void {
  const javac = execFileSync('which', ['javac'], { encoding: 'utf8' }).trim();
  const runtimes = [javac, process.execPath].map((program) => dirname(fs.realpathSync(program)));
  const path = ['/opt', ...runtimes, ...fs.globSync('/usr/lib/postgresql/*/bin'), '/usr/sbin', '/usr/bin'].join(':');
  const known = spawnSync('docker', ['image', 'inspect', ...IMAGES], { encoding: 'utf8' });
  if (known.status === 0 && known.stdout.includes(`"PATH=${path}"`)) return;
  const root = fs.mkdtempSync(join(tmpdir(), 'gameday-defects-'));
  try {
    for (const folder of ['etc', 'tmp', 'opt']) fs.mkdirSync(join(root, folder));
    fs.chmodSync(root, 0o755);
    fs.chmodSync(join(root, 'tmp'), 0o1777);
    fs.writeFileSync(join(root, 'etc/passwd'), 'root:x:0:0::/:\npostgres:x:70:70::/tmp:\n');
    for (const folder of fs.globSync('/etc/java*')) fs.cpSync(folder, join(root, folder), { recursive: true });
    for (const folder of ['bin', 'lib', 'lib64']) fs.symlinkSync(`usr/${folder}`, join(root, folder));
    // This program acts by the name under which it is called. It is the server, too.
    fs.symlinkSync('/usr/bin/redis-check-rdb', join(root, 'opt/redis-server'));
    const archive = execFileSync('tar', ['-c', '.'], { cwd: root, maxBuffer: 2 ** 26 });
    for (const image of IMAGES) {
      execFileSync('docker', ['import', '--change', `ENV PATH=${path}`, '-', image], { input: archive });
    }
  } finally {
    fs.rmSync(root, { recursive: true });
  }
}
