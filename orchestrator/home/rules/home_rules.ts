/** The rules of a home's systems. Each file is read once, and by Prometheus itself where it has been obtained. */

import { isAbsolute, relative, sep } from 'node:path';
import type { SystemManifest } from '../../../kit/system.ts';
import { problemsError } from '../../model/error.ts';
import type { Problem } from '../../model/problems.ts';
import { ruleFiles } from '../manifest/systems.ts';
import type { AlertShape } from '../scenario/check.ts';
import { alertShapes, EVALUATION_INTERVAL_MS } from './catalogue.ts';
import { readExpression } from './expression.ts';
import { type RuleFile, readRuleFile } from './file.ts';
import { type LostScenario, lostLinks } from './links.ts';
import { refusedByPrometheus } from './promtool.ts';
import { parseRules, type RuleSet, readRuleSources } from './rule_set.ts';
import { seriesRules } from './series_rules.ts';

/** A system as far as its rules go. */
type Ruled = Pick<SystemManifest, 'metrics'> & { readonly files: Pick<SystemManifest['files'], 'rules'> };

interface SystemRules {
  readonly files: readonly RuleFile[];
  readonly rules: RuleSet;
  readonly alerts: readonly AlertShape[];
  /** What Prometheus refuses. `rules` has the rest. */
  readonly mistakes: readonly Problem[];
}

export interface HomeRulesOptions {
  /** Rules are given although others have mistakes, so that whatever else is wrong can be found, too. */
  readonly despiteMistakes?: boolean;
}

export class HomeRules {
  readonly #root: string;
  readonly #home: string;
  readonly #despiteMistakes: boolean;
  readonly #systems = new Map<Ruled, Promise<SystemRules>>();

  constructor(root: string, home: string, { despiteMistakes = false }: HomeRulesOptions = {}) {
    this.#root = root;
    this.#home = home;
    this.#despiteMistakes = despiteMistakes;
  }

  /** All rules that a run of the system has. @throws RULES_INVALID */
  async of(manifest: Ruled): Promise<RuleSet> {
    return (await this.#usable(manifest)).rules;
  }

  /** The alerts among them, as a scenario's checks see them. @throws RULES_INVALID */
  async alerts(manifest: Ruled): Promise<readonly AlertShape[]> {
    return (await this.#usable(manifest)).alerts;
  }

  /** What is wrong with the system's rule files. */
  async problems(manifest: Ruled, lostScenario: LostScenario): Promise<readonly Problem[]> {
    const { files, mistakes } = await this.#once(manifest);
    // What all share leads to Gameday's own scenarios.
    const own = files.filter(({ name }) => !isAbsolute(name));
    const found = [
      ...mistakes,
      ...files.flatMap(({ problems }) => problems.filter(({ severity }) => severity === 'warning')),
      ...own.flatMap((file) => [...lostLinks(file, this.#home, lostScenario)]),
    ];
    return files.flatMap(({ name }) =>
      found.filter(({ file }) => file === name).sort((a, b) => a.line - b.line || a.column - b.column),
    );
  }

  async #usable(manifest: Ruled): Promise<SystemRules> {
    const read = await this.#once(manifest);
    if (read.mistakes.length > 0 && !this.#despiteMistakes) throw problemsError('RULES_INVALID', read.mistakes);
    return read;
  }

  #once(manifest: Ruled): Promise<SystemRules> {
    const reading = this.#systems.get(manifest) ?? this.#read(manifest);
    this.#systems.set(manifest, reading);
    return reading;
  }

  async #read(manifest: Ruled): Promise<SystemRules> {
    const stored = await readRuleSources(ruleFiles(this.#root, this.#home, manifest.files.rules));
    const sources = [
      ...stored.map((source) => ({ ...source, name: this.#shown(source.name), path: source.name })),
      ...seriesRules(manifest),
    ];
    const files = sources.map(readRuleFile);
    const refused = (await refusedByPrometheus(files)) ?? files.flatMap(unreadExpressions);
    const rules = parseRules(sources, EVALUATION_INTERVAL_MS, { tolerant: true });
    return { files, rules, alerts: alertShapes(rules), mistakes: [...files.flatMap(errorsOf), ...refused] };
  }

  /** As a scenario's file is named: relative to the home when inside. */
  #shown(file: string): string {
    const inside = relative(this.#home, file);
    return inside.startsWith(`..${sep}`) ? file : inside;
  }
}

function errorsOf({ problems }: RuleFile): readonly Problem[] {
  return problems.filter(({ severity }) => severity === 'error');
}

/** What is probably no PromQL, where there is no Prometheus to say it. */
function unreadExpressions(file: RuleFile): Problem[] {
  const rules = file.groups.flatMap((group) => group.rules);
  return rules.flatMap((rule) => {
    const { text, unreadAt } = readExpression(rule.expr);
    const message = `${rule.alert || rule.record}: not PromQL: \`${text}\` (at character ${unreadAt})`;
    return unreadAt === undefined ? [] : [{ severity: 'error', ...file.at(rule), message }];
  });
}
