/**
 * Checks the links in the annotations of alerts. A drill must be a scenario of the home, or a test. A runbook must be a URL,
 * or a file in the home or in the repository around it.
 */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { suggestion } from '../../../basics/suggestion.ts';
import { isTestDrill } from '../../model/drill.ts';
import type { Problem } from '../../model/problems.ts';
import type { ScenarioCatalogue } from '../scenario/catalogue.ts';
import type { RuleFile } from './file.ts';

/** Explains why no scenario has the name; undefined if one has. */
export type ScenarioCheck = (name: string) => string | undefined;

export function* brokenLinks(file: RuleFile, home: string, checkScenarioName: ScenarioCheck): Iterable<Problem> {
  for (const rule of file.groups.flatMap(({ rules }) => rules)) {
    const { drill, runbook_url: url } = rule.annotations ?? {};
    for (const mistake of [drill && !isTestDrill(drill) && checkScenarioName(drill), url && missingRunbook(url, home)])
      if (mistake) yield { severity: 'error', ...file.at(rule), message: `${rule.alert}: ${mistake}` };
  }
}

export function scenarioFinder(home: string, catalogue: ScenarioCatalogue): ScenarioCheck {
  return (name) => {
    try {
      catalogue.filesOf(name, home);
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  };
}

function missingRunbook(url: string, home: string): string | undefined {
  const path = url.replace(/^\{\{\s*\$externalLabels\.runbook_base\s*\}\}/, '').replace(/[?#].*$/s, '');
  const isElsewhere = /^[a-z][a-z0-9+.-]*:|^\/\/|\{\{/i.test(path);
  if (isElsewhere || isInRepository(path, home)) return undefined;
  const folder = dirname(path);
  const beside = existsSync(join(home, folder))
    ? readdirSync(join(home, folder)).map((name) => join(folder, name))
    : [];
  return `its runbook ${path} does not exist${suggestion(path, beside)}`;
}

/** Returns whether the path of a link leads to a file, from the home or from a folder above it. */
export function isInRepository(path: string, home: string): boolean {
  return findInRepository(path, home) !== undefined;
}

/** Returns the nearest file to which the path of a link leads. */
export function findInRepository(path: string, home: string): string | undefined {
  return foldersFrom(home)
    .map((folder) => join(folder, path))
    .find((file) => existsSync(file));
}

/** Returns the folder and all its ancestors, since `runbook_base` may refer to the whole repository. */
function foldersFrom(folder: string): string[] {
  const above = dirname(folder);
  return above === folder ? [folder] : [folder, ...foldersFrom(above)];
}
