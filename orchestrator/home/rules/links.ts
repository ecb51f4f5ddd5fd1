/** Where the annotations of alerts lead: a drill is a scenario of the home, a runbook a file in it or in the repository around it, unless it has a URL of its own. */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Problem, suggestion } from '../../model/problems.ts';
import type { ScenarioCatalogue } from '../scenario/catalogue.ts';
import type { RuleFile } from './file.ts';

/** Why there is no scenario of that name; undefined when there is one. */
export type LostScenario = (name: string) => string | undefined;

export function* lostLinks(file: RuleFile, home: string, lostScenario: LostScenario): Iterable<Problem> {
  for (const rule of file.groups.flatMap(({ rules }) => rules)) {
    const { drill, runbook_url: url } = rule.annotations ?? {};
    for (const mistake of [drill && lostScenario(drill), url && lostFile(url, home)])
      if (mistake) yield { severity: 'error', ...file.at(rule), message: `${rule.alert}: ${mistake}` };
  }
}

export function scenarioFinder(home: string, catalogue: ScenarioCatalogue): LostScenario {
  // To find one, all files are read.
  const names = new Set(catalogue.list().map(({ name }) => name));
  return (name) => {
    if (names.has(name)) return undefined;
    try {
      catalogue.find([name], home);
      return undefined;
    } catch (error) {
      return (error as Error).message;
    }
  };
}

function lostFile(url: string, home: string): string | undefined {
  const path = url.replace(/^\{\{\s*\$externalLabels\.runbook_base\s*\}\}/, '').replace(/[?#].*$/s, '');
  const isElsewhere = /^[a-z][a-z0-9+.-]*:|^\/\/|\{\{/i.test(path);
  if (isElsewhere || foldersFrom(home).some((folder) => existsSync(join(folder, path)))) return undefined;
  const folder = dirname(path);
  const beside = existsSync(join(home, folder))
    ? readdirSync(join(home, folder)).map((name) => join(folder, name))
    : [];
  return `its runbook ${path} does not exist${suggestion(path, beside)}`;
}

/** The folder and all above it: `runbook_base` may be that of the whole repository. */
function foldersFrom(folder: string): string[] {
  const above = dirname(folder);
  return above === folder ? [folder] : [folder, ...foldersFrom(above)];
}
