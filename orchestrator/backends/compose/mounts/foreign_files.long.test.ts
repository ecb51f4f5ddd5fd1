/** A user who may use Docker, but is not root, copies and deletes files that belong to others. */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { temporaryFolder } from '../../../../basics/testing/folders.ts';
import { testWith } from '../../../../basics/testing/needs.ts';
import { describeWithDocker, docker } from '../testing/docker.ts';
import { copiesIn } from './own_mounts.ts';

const USER = 4321;
const home = temporaryFolder();
const place = { name: `gameday-${randomBytes(6).toString('hex')}`, folder: join(home, 'run, "1"') };

/** The modules are loaded first, since the user may not be able to read this checkout. */
function asUser(call: string): void {
  const socket = docker(['context', 'inspect', '--format', '{{.Endpoints.docker.Host}}']).trim().replace('unix://', '');
  const program = `import 'tar';
    import { copySources } from './host_copies.ts';
    import { removeCopies } from './foreign_files.ts';
    process.chdir('/');
    process.setgroups([${fs.statSync(socket).gid}]);
    process.setgid(${USER});
    process.setuid(${USER});
    const place = ${JSON.stringify(place)};
    await ${call};`;
  const env = { ...process.env, DOCKER_CONFIG: place.folder };
  execFileSync(process.execPath, ['--input-type=module', '--eval', program], { cwd: import.meta.dirname, env });
}

describeWithDocker('without root', () => {
  testWith('root', process.getuid?.() === 0)('copies keep their owners, and are deleted all the same', () => {
    const source = join(home, 'uploads');
    const owners = { '.': 472, mine: USER, theirs: 999 };
    fs.chmodSync(home, 0o755);
    for (const folder of [source, place.folder]) fs.mkdirSync(folder);
    for (const file of ['mine', 'theirs']) fs.writeFileSync(join(source, file), file);
    for (const [path, owner] of Object.entries(owners)) fs.chownSync(join(source, path), owner, owner);
    fs.chownSync(place.folder, USER, USER);
    const mounts = { copied: [{ service: 'api', path: source, covered: [] }], emptied: [] };
    asUser(`copySources(${JSON.stringify(mounts)}, place, new AbortController().signal)`);
    const copy = join(copiesIn(place.folder), source);
    for (const [path, uid] of Object.entries(owners))
      expect(fs.statSync(join(copy, path))).toMatchObject({
        uid,
        gid: uid,
        mode: fs.statSync(join(source, path)).mode,
      });
    expect(fs.readFileSync(join(copy, 'theirs'), 'utf8')).toBe('theirs');

    // A container that runs as root leaves private folders, and a link to the original.
    const deep = join(copy, 'private', 'ü'.repeat(100));
    fs.mkdirSync(deep, { recursive: true, mode: 0o700 });
    fs.symlinkSync(source, join(deep, 'link'));
    const { ctimeMs } = fs.statSync(source);
    asUser('removeCopies(place)');
    expect(fs.readdirSync(place.folder)).toEqual([]);
    expect(fs.statSync(source).ctimeMs).toBe(ctimeMs);
    expect(docker(['ps', '--all']) + docker(['images'])).not.toContain(place.name);
  });
});
