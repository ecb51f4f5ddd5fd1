/** Finds the charts, kustomizations and folders of plain manifests in a repository. */

import { basename, dirname, relative, resolve } from 'node:path';
import { parse } from 'yaml';
import { orUndefined } from '../../basics/or_undefined.ts';
import { KUSTOMIZATIONS } from '../inputs/kubernetes/render.ts';
import { isBelow } from '../inputs/system_files.ts';
import { type Repository, readOrEmpty } from './repository.ts';

export const PRODUCTION = /(^|[/._-])(prod|production|prd)($|[/._-])/;
const NOT_DEPLOYED = /(^|\/)(tests?|testdata|e2e|fixtures|examples?|samples?|docs?|templates|\.\w+)(\/|$)/;
const USUAL_FOLDER = /^.*?(^|\/)(k8s|kube|kubernetes|manifests)(?=\/|$)/;
const WORKLOAD = /^["\s]*kind"?: *["']?(Deployment|StatefulSet|DaemonSet)\b/m;

/** Returns the absolute paths of each candidate, the likeliest first. */
export function chartCandidates(repository: Repository): string[][] {
  const { folder: top } = repository;
  const files = repository.yamlFiles().filter((file) => !NOT_DEPLOYED.test(relative(top, dirname(file))));
  const charts = files.filter((file) => basename(file) === 'Chart.yaml');
  const kustomizations = files.filter((file) => KUSTOMIZATIONS.includes(basename(file)));
  const isSubchart = (file: string) => charts.some((other) => isBelow(resolve(other, '../charts'), file));
  const included = kustomizations.flatMap(pathsNamedIn);
  const whole = [
    ...charts.filter((file) => !isSubchart(file) && !/^type: *["']?library/m.test(readOrEmpty(file))),
    ...kustomizations.filter(
      (file) => !included.includes(dirname(file)) && !/^kind: *Component/m.test(readOrEmpty(file)),
    ),
  ].map((file) => [dirname(file)]);
  const parts = [...[...charts, ...kustomizations].map(dirname), ...included];
  const loose = files.filter((file) => !parts.some((part) => isBelow(part, file)));
  const folders = loose.filter((file) => WORKLOAD.test(readOrEmpty(file))).map((file) => relative(top, dirname(file)));
  const around = new Set(folders.flatMap((folder) => [USUAL_FOLDER.exec(folder)?.[0] ?? folder, folder]));
  // A folder stands for all that is below it, which for the top would be the whole repository.
  const atTop = () => loose.filter((file) => dirname(file) === top && /^apiVersion: *\D/m.test(readOrEmpty(file)));
  const plain = [...around].map((folder) => (folder === '' ? atTop() : [resolve(top, folder)]));
  const isForProduction = ([path]: string[]) => Number(PRODUCTION.test(relative(top, path!)));
  return [whole, plain].flatMap((each) => each.toSorted((a, b) => isForProduction(b) - isForProduction(a)));
}

/** Returns the files and folders that a kustomization includes. */
function pathsNamedIn(file: string): string[] {
  const { resources, bases, components } = orUndefined(() => parse(readOrEmpty(file), { logLevel: 'silent' })) ?? {};
  return [resources, bases, components].flat().flatMap((path) => (path ? resolve(file, '..', String(path)) : []));
}
