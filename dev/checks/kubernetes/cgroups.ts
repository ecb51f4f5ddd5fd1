/** The cgroup that all pods are below: one in each hierarchy of version 1, or the one of version 2. */
import { existsSync, globSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname } from 'node:path';
import { NAME } from './layout.ts';

function roots(): string[] {
  return readFileSync('/proc/mounts', 'utf8')
    .split('\n')
    .map((line) => line.split(' '))
    .filter(([, , type]) => type === 'cgroup' || type === 'cgroup2')
    .map(([, folder]) => `${folder}/${NAME}`);
}

export function createCgroups(): void {
  // The weight of one process for each core, which the kubelet gives the pods when their cgroup is at the top.
  const weights = {
    'cpu.shares': 1024 * availableParallelism(),
    'cpu.weight': Math.min(100 * availableParallelism(), 10_000),
  };
  for (const root of roots()) {
    mkdirSync(root, { recursive: true });
    for (const [file, weight] of Object.entries(weights)) {
      if (existsSync(`${root}/${file}`)) writeFileSync(`${root}/${file}`, String(weight));
    }
  }
}

/** The deepest first. */
function folders(): string[] {
  return globSync(roots().map((root) => `${root}/**/cgroup.procs`))
    .map((file) => dirname(file))
    .sort((a, b) => b.length - a.length);
}

export function processesInCgroups(): number[] {
  const listed = folders().flatMap((folder) => {
    try {
      return readFileSync(`${folder}/cgroup.procs`, 'utf8').split('\n');
    } catch {
      // Its pod has gone meanwhile.
      return [];
    }
  });
  return [...new Set(listed.map(Number))].filter((pid) => pid > 0);
}

/** False while the kernel still holds a process that has ended. */
export function removeCgroups(): boolean {
  try {
    for (const folder of folders()) rmdirSync(folder);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EBUSY') return false;
    throw error;
  }
}
