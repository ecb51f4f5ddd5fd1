/** Finds queries in runbooks that have no result at the scrape interval of an export. Unlike rules, runbooks are not rewritten. */
import { readFileSync, statSync } from 'node:fs';
import type { SyntaxNode } from '@lezer/common';
import { marked } from 'marked';
import { formatDuration } from '../../model/duration.ts';
import { runbookFor } from '../../model/runbook_text.ts';
import { durationLiteral } from '../../model/units.ts';
import { computedDuration } from '../rules/computed_duration.ts';
import type { Export } from '../rules/export.ts';
import { calledFunction, children, exceededLimit, readExpression, textOf } from '../rules/expression.ts';
import { pathOfLink, RUNBOOK_LINK } from '../rules/link_bases.ts';
import { findInRepository } from '../rules/links.ts';
import { SAMPLES_IN_RANGE_MIN } from '../rules/short_range.ts';
import { GLOBAL_STEP_MS } from '../rules/widening.ts';

export interface RunbookPlace {
  readonly home: string;
  readonly system: string;
  /** The folder with `<alert>.md`, from the home. */
  readonly folder: string;
}

interface ShortRange {
  readonly text: string;
  /** The time between the samples of the range. */
  readonly spacingMs: number;
}

/** Returns a warning for each range that is too short in the runbook of an exported alert. */
export function runbookWarnings({ files, groups }: Export, place: RunbookPlace, intervalMs: number): string[] {
  const exported = new Set(groups.flatMap(({ rules }) => rules.flatMap(({ alert }) => alert ?? [])));
  const paths = files
    .flatMap((file) => file.groups.flatMap(({ rules }) => rules))
    .filter(({ alert }) => alert !== undefined && exported.has(alert))
    .map((rule) => pathOfLink(rule, RUNBOOK_LINK)?.replace(/[?#].*/s, '') ?? `${place.folder}/${rule.alert}.md`);
  const warnings = [...new Set(paths)].flatMap((path) => {
    const file = findInRepository(path, place.home);
    if (file === undefined || !statSync(file).isFile()) return [];
    const runbook = runbookFor(readFileSync(file, 'utf8'), [place.system]);
    return shortRanges(runbook, intervalMs).map(({ text, spacingMs }) => {
      const problem = `\`${text}\` is too short for a sample every ${formatDuration(spacingMs)}`;
      return `warning: ${path}: ${problem}: use a range of ${durationLiteral(SAMPLES_IN_RANGE_MIN * spacingMs)} or more`;
    });
  });
  return [...new Set(warnings)];
}

/** Returns the ranges and subqueries in the `promql` blocks that may hold too few samples for their function. */
function shortRanges(markdown: string, intervalMs: number): ShortRange[] {
  return queriesIn(markdown).flatMap((query) => {
    const visit = (node: SyntaxNode, call: string): ShortRange[] => {
      const inner = node.name === 'FunctionCall' ? calledFunction(node, query) : call;
      const below = children(node).flatMap((child) => visit(child, inner));
      if (node.name !== 'MatrixSelector' && node.name !== 'SubqueryExpr') return below;
      const [rangeMs, stepMs] = node.getChildren('DurationExpr').map((each) => computedDuration(each, query));
      const spacingMs = node.name === 'SubqueryExpr' ? Math.max(intervalMs, stepMs ?? GLOBAL_STEP_MS) : intervalMs;
      // All other functions of a range compare samples with each other.
      const samples = call === '' || call.endsWith('_over_time') ? 1 : 2;
      const isShort = rangeMs != null && rangeMs < samples * spacingMs;
      return isShort ? [...below, { text: textOf(node, query).replaceAll(/\s+/g, ' '), spacingMs }] : below;
    };
    return visit(readExpression(query).root, '');
  });
}

/** A block holds queries that are separated by empty lines, or one query on each line. */
function queriesIn(markdown: string): string[] {
  const parts: string[] = [];
  marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'code' && /^promql\b/i.test(token.lang ?? '')) parts.push(...token.text.split(/\n\s*\n/));
  });
  return parts
    .filter((part) => exceededLimit(part) === null)
    .flatMap((part) => (readExpression(part).unreadAt === undefined ? part : part.split('\n')));
}
