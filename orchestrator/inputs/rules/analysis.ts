/** Reads and analyses rule files, and keeps the result for as long as the files and this code stay the same. */
import { fileURLToPath } from 'node:url';
import { codeDigest } from '../../files/code_digest.ts';
import { type KeptResults, keyOf } from '../../files/kept_results.ts';
import { type AlertSummary, alertSummaries, EVALUATION_INTERVAL_MS } from './catalogue.ts';
import { type FileRule, type RuleFile, type RuleSource, readRuleFile } from './file.ts';
import { type RuleSet, ruleSetOf } from './rule_set.ts';

export interface Analysis {
  readonly files: readonly RuleFile[];
  readonly rules: RuleSet;
  /** Parses every expression, unless the result was kept. */
  summaries(): readonly AlertSummary[];
}

/** An analysis as plain data. */
interface KeptAnalysis {
  readonly files: readonly KeptFile[];
  readonly summaries: readonly AlertSummary[];
}

interface KeptFile extends Omit<RuleFile, 'at'> {
  /** Serialization keeps the identity of the keys with the rules in `groups`. */
  readonly places: ReadonlyMap<FileRule, ReturnType<RuleFile['at']>>;
}

export function analyse(sources: readonly RuleSource[], kept?: KeptResults): Analysis {
  const code = kept && codeDigest(fileURLToPath(import.meta.url));
  if (kept === undefined || code === undefined) return analysed(sources);
  const name = ['analysis', ...sources.map((source) => source.name)];
  const key = keyOf([code, sources.map(({ unread, ...source }) => [source, unread?.message, unread?.details])]);
  const found = kept.read<KeptAnalysis>(name, key);
  if (found !== undefined) return restored(found);
  const analysis = analysed(sources);
  return {
    ...analysis,
    summaries() {
      const summaries = analysis.summaries();
      kept.write(name, key, { files: analysis.files.map(keptFile), summaries } satisfies KeptAnalysis);
      return summaries;
    },
  };
}

function analysed(sources: readonly RuleSource[]): Analysis {
  const files = sources.map(readRuleFile);
  const rules = ruleSetOf(files, EVALUATION_INTERVAL_MS);
  return { files, rules, summaries: () => alertSummaries(rules) };
}

function keptFile({ at, ...file }: RuleFile): KeptFile {
  return { ...file, places: new Map(file.groups.flatMap(({ rules }) => rules).map((rule) => [rule, at(rule)])) };
}

function restored({ files: kept, summaries }: KeptAnalysis): Analysis {
  const files = kept.map(({ places, ...file }): RuleFile => ({ ...file, at: (rule) => places.get(rule)! }));
  return { files, rules: ruleSetOf(files, EVALUATION_INTERVAL_MS), summaries: () => summaries };
}
