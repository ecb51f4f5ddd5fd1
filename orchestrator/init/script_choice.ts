/** Chooses, among a team's k6 scripts, the one for a first run. */

import { existsSync } from 'node:fs';
import { basename, dirname, relative, resolve } from 'node:path';
import { placeAt } from '../inputs/compose/hosts.ts';
import type { ComposeProject } from '../inputs/compose/project.ts';
import { GamedayError } from '../model/error.ts';
import { addressVariables, writtenAddresses } from '../programs/k6/address_variables.ts';
import { codeOf, filesOf, importsModule, scriptProblems } from '../programs/k6/imports.ts';
import { mountedScripts } from './compose_nodes.ts';
import { isSameServer, strayAddress } from './entry_choice.ts';

/** Where a run can send the load: to the services of a project, or to nodes that are running. */
export interface Reach {
  readonly project?: ComposeProject | undefined;
  readonly targets?: readonly string[] | undefined;
}

export interface RankedScript {
  readonly file: string;
  /** Whether a run can use the script as it is. */
  readonly isUsable: boolean;
}

/** Patterns for the names of scripts, from the likeliest first test to the least likely. */
const NAME_RANKS = [
  /^load([-_.]?test)?\.\w+$/i,
  /^(?!.*(stress|soak|spike|break|endurance|seed)).*(?<!up|down|pay|over)load/i,
  /smoke/i,
  /^(?!.*(stress|soak|spike|break|endurance|seed|setup|clean))/i,
  /^(?!.*(seed|setup|clean))/i,
  /./,
];
const CLIENT = /^k6\/(http|ws|net\/grpc|(experimental\/)?(websockets|grpc))$|^https:\/\/jslib\.k6\.io\/httpx\//;
const BROWSER = /^k6\/(experimental\/|x\/)?browser$/;

/** Sorts the scripts: first those that a run can use, and of them the one that the project's k6 service runs. */
export function rankScripts(scripts: readonly string[], reach: Reach, home: string): RankedScript[] {
  const { project } = reach;
  const mounted = project === undefined ? [] : mountedScripts(project);
  const ranked = scripts.map((file) => {
    const defects = [isModule(file), whyUnusable(file, home) !== undefined, !isAddressable(file, reach)];
    const isAstray = project !== undefined && strayAddress(project, file) !== undefined;
    const nameRank = NAME_RANKS.findIndex((pattern) => pattern.test(basename(file)));
    const ranks = [...defects, !mounted.includes(file), isAstray, nameRank].map(Number);
    return { file, isUsable: !defects.includes(true), order: ranks.join('') };
  });
  return ranked.toSorted((a, b) => a.order.localeCompare(b.order));
}

/** Whether the file has no function for k6 to call, such as one that only holds options. */
function isModule(script: string): boolean {
  const { exports, names, syntaxErrors } = codeOf(script);
  const functions = exports.filter(({ file, mayBeFunction }) => file === script && mayBeFunction);
  return syntaxErrors.length === 0 && !functions.some(({ name }) => name === 'default' || names.includes('exec'));
}

/** Returns what keeps a run from using the script as it is, as the rest of a sentence that begins with its name. */
export function whyUnusable(script: string, home: string): string | undefined {
  const code = codeOf(script);
  const [broken] = code.syntaxErrors;
  if (broken !== undefined) return `has a syntax error at ${basename(broken.file)}:${broken.line}: ${broken.message}`;
  if (isModule(script)) return 'exports no function that k6 would call';
  if (importsModule(code, BROWSER)) return 'drives a browser';
  const extension = code.imports.find(({ path }) => path.startsWith('k6/x/'))?.path;
  if (extension !== undefined) return `needs a k6 with the extension ${extension}`;
  const [lost] = scriptProblems(home, script);
  if (lost !== undefined) return `has an import that k6 cannot load: ${lost.message}`;
  const folders = filesOf(script).map((file) => dirname(file));
  const opened = code.calls.flatMap(({ name, isMethod, text }) =>
    name === 'open' && !isMethod && text && !text.includes('${') ? text : [],
  );
  const missing = opened.find((path) => !folders.some((folder) => existsSync(resolve(folder, path))));
  if (missing !== undefined) return `opens ${missing}, which does not exist`;
  return importsModule(code, CLIENT) ? undefined : 'sends no requests';
}

function isAddressable(script: string, { project, targets = [] }: Reach): boolean {
  const { names, syntaxErrors } = codeOf(script);
  // The check of the scenario reports a syntax error, which may hide the address.
  if (addressVariables(script).length > 0 || names.includes('GAMEDAY_LOAD') || syntaxErrors.length > 0) return true;
  return writtenAddresses(script).some(
    (address) =>
      (project !== undefined && placeAt({ project }, address) !== undefined) ||
      (targets.length === 1 && isSameServer(targets[0]!, address)),
  );
}

/** Refuses a script that a run could not send to its nodes: its load would go to whatever its text names. */
export function assertAddressable(script: string, reach: Reach, workingDirectory: string): void {
  if (isAddressable(script, reach)) return;
  const [address] = writtenAddresses(script);
  throw new GamedayError(
    'USAGE',
    `${relative(workingDirectory, script)} reads no variable for its address, so its load would not reach the nodes: ` +
      `write \`__ENV.BASE_URL${address === undefined ? '' : ` || '${address}'`}\` where it has the address`,
  );
}
