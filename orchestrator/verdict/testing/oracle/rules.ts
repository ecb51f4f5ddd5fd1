/** Reads the alerts that are compared, and gives each case a copy of its alert that reads only the case's series. */
import type { SyntaxNode } from '@lezer/common';
import { parse } from 'yaml';
import { children, type Edit, edited, parseExpression, selectorsOf } from '../../../inputs/rules/expression.ts';
import { parsePrometheusDuration } from '../../../model/duration.ts';

export interface Alert {
  readonly name: string;
  readonly expr: string;
  readonly for?: string;
  /** The expressions of the recording rules that the alert reads, by name. Each comes after those that it reads. */
  readonly recordings: ReadonlyMap<string, string>;
}

interface WrittenRule {
  readonly alert?: string;
  readonly record?: string;
  readonly expr: string;
  readonly for?: string;
}

/** Returns the alerts of some rule files, given as texts. */
export function readAlerts(files: readonly string[]): Alert[] {
  const rules = files
    .flatMap((text) => (parse(text) as { groups: { rules?: WrittenRule[] }[] }).groups)
    .flatMap((group) => group.rules ?? []);
  const recorded = (expr: string): [string, string][] =>
    selectorsOf(parseExpression(expr)).flatMap(({ name }) => {
      const rule = rules.find(({ record }) => record === name);
      return rule === undefined ? [] : [...recorded(rule.expr), [name!, rule.expr] as [string, string]];
    });
  return rules.flatMap(({ alert, expr, for: wait }) =>
    alert === undefined ? [] : [{ name: alert, expr, for: wait, recordings: new Map(recorded(expr)) }],
  );
}

/** Returns how far back the alert looks, through its recording rules, in seconds. */
export function reachSeconds(alert: Alert, expr = alert.expr): number {
  const reaches = selectorsOf(parseExpression(expr)).map(({ name, reachMs }) => {
    const recorded = alert.recordings.get(name ?? '');
    return reachMs / 1000 + (recorded === undefined ? 0 : reachSeconds(alert, recorded));
  });
  return Math.max(0, ...reaches);
}

export function waitSeconds(alert: Alert): number {
  return (parsePrometheusDuration(alert.for ?? '0s') ?? 0) / 1000;
}

export function shortestRangeSeconds(alert: Alert): number {
  const selectors = [alert.expr, ...alert.recordings.values()].flatMap((expr) => selectorsOf(parseExpression(expr)));
  return Math.min(...selectors.map(({ rangeMs }) => (rangeMs ?? Infinity) / 1000));
}

/**
 * Returns a rule group with the alert under the name `id`. So that many cases share one Prometheus, each selector asks
 * for the instance `id`, and recorded names begin with `id`. Everything else stays as it is written.
 */
export function groupOfCase(alert: Alert, id: string): { name: string; rules: object[] } {
  const own = (text: string) => {
    const editsIn = (node: SyntaxNode): Edit[] => {
      if (node.name !== 'VectorSelector') return children(node).flatMap(editsIn);
      const insert = (at: number, addition: string) => [{ from: at, to: at, text: addition }];
      const name = node.getChild('Identifier');
      if (name !== null && alert.recordings.has(text.slice(name.from, name.to))) return insert(node.from, `${id}:`);
      const matchers = node.getChild('LabelMatchers');
      const instance = `instance="${id}"`;
      if (matchers === null) return insert(node.to, `{${instance}}`);
      const written = children(matchers).filter(({ from, to }) => /^instance\s*[=!]/.test(text.slice(from, to)));
      return [
        ...insert(matchers.from + 1, `${instance},`),
        ...written.map(({ from, to }) => ({ from, to, text: instance })),
      ];
    };
    return edited(text, editsIn(parseExpression(text).root));
  };
  const recordings = [...alert.recordings].map(([name, expr]) => ({ record: `${id}:${name}`, expr: own(expr) }));
  return { name: id, rules: [...recordings, { alert: id, expr: own(alert.expr), for: alert.for }] };
}
