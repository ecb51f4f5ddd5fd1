/**
 * Finds the place in an expression where data go in and nothing comes out, other than at a threshold. Prometheus
 * evaluates the parts, the innermost first. An expression that has a number before its thresholds costs one query.
 */

import type { SyntaxNode } from '@lezer/common';
import {
  calledFunction,
  children,
  type Edit,
  type Expression,
  edited,
  isAbsent,
  isComparison,
  isUnfiltered,
  operands,
  readExpression,
  textOf,
} from '../../inputs/rules/expression.ts';
import { OF_THE_RUN } from '../../inputs/rules/lacks.ts';
import { isScalar } from '../../inputs/rules/required_series.ts';
import { mayRecord, type RecordingRule } from '../../inputs/rules/rule_set.ts';
import { isZero, type Part, partsIn } from '../../inputs/rules/stretch/parts.ts';
import type { DeadEnd } from '../../model/verdict.ts';
import { tolerated } from '../rule_reader.ts';
import {
  countOfNothing,
  defaultFirst,
  missesFirstFailure,
  neverAbsent,
  removesAll,
  shareAboveOne,
} from './conditions.ts';
import { neverMatches } from './joins.ts';
import { MISREADINGS } from './misreadings.ts';
import { twinsOf } from './names.ts';
import type { Probe } from './probe.ts';
import { type NoSeries, renamed, whyNoSeries } from './selector.ts';
import {
  type Check,
  type Found,
  groupedBy,
  numbersOf,
  opened,
  replacing,
  type Site,
  type Surroundings,
  selectorsIn,
} from './site.ts';
import {
  lacksOutcome,
  meetsItself,
  quantileWithoutBuckets,
  rangeTooShort,
  scalarOfSeveral,
  sumOfNaN,
} from './values.ts';

const CHECKS: readonly Check[] = [
  wrongSelector,
  rangeTooShort,
  quantileWithoutBuckets,
  scalarOfSeveral,
  sumOfNaN,
  neverMatches,
  meetsItself,
  lacksOutcome,
  countOfNothing,
  shareAboveOne,
  neverAbsent,
  defaultFirst,
  removesAll,
  missesFirstFailure,
  ...MISREADINGS,
];

/** One mend may uncover the next mistake, as when a name is misspelt on both sides of a ratio. */
const MENDS_MAX = 5;

/**
 * Returns the first dead end, with a mend that Prometheus has evaluated. A part that Prometheus refuses to evaluate has
 * none. Throws like `PromApi` if Prometheus does not answer.
 */
export async function findDeadEnd(probe: Probe, expr: string, around: Surroundings = {}): Promise<DeadEnd | undefined> {
  const search = (expression: Expression) => new Search(probe, around).inExpression(expression);
  const expression = readExpression(expr);
  const found = await search(expression);
  if (found === undefined) return undefined;
  const { at, within, cause, when, sides, advice } = found;
  const { text } = within?.expression ?? expression;
  let mended = text;
  let left: Found | undefined = found;
  for (let round = 0; round < MENDS_MAX && left?.mend !== undefined && (round === 0 || !left.within); round++) {
    mended = edited(mended, left.mend);
    left = await search(readExpression(mended));
  }
  const isStillDead = left !== undefined && left.within === undefined;
  const holds = mended === text || isStillDead ? undefined : await tolerated(() => probe.hasValue(mended));
  const isMended = holds !== undefined && 'value' in holds;
  const cuts = editsOfRun(text);
  const piece = (from: number, to: number) =>
    edited(
      text.slice(0, to),
      cuts.filter((cut) => cut.from >= from && cut.to <= to),
    ).slice(from);
  return {
    recordingRule: within?.name,
    before: piece(0, at.from),
    part: piece(at.from, at.to),
    after: piece(at.to, text.length),
    when: when || undefined,
    cause,
    sides,
    advice,
    mended: isMended ? asWritten(mended) : undefined,
    wouldHold: isMended && left === undefined && within === undefined ? holds.value : undefined,
  };
}

export function asWritten(expr: string): string {
  return edited(expr, editsOfRun(expr)).trim();
}

/** Returns the edits that take out what a run adds to the team's rules, so that a reader finds their own text. */
function editsOfRun(expr: string): Edit[] {
  const { root, text } = readExpression(expr);
  return partsIn({ node: root, text }).flatMap(({ node }) => {
    const list = node.getChild('LabelMatchers');
    const [first, second] = list ? children(list) : [];
    if (first !== undefined && textOf(first, text) === 'job!="gameday"')
      return replacing(second ? { from: first.from, to: second.from } : list!, '');
    if (calledFunction(node, text) !== 'label_replace') return [];
    const [inner] = operands(node) as [SyntaxNode];
    if (text.slice(inner.to, node.to) !== ', "node", "", "node", "[0-9]+")') return [];
    return [replacing({ from: node.from, to: inner.from }, ''), replacing({ from: inner.to, to: node.to }, '')];
  });
}

type Outside = Pick<Site, 'isAlive' | 'threshold' | 'alternatives'>;

class Search {
  readonly #probe: Probe;
  readonly #around: Surroundings;
  readonly #recorded = new Map<RecordingRule, Found | undefined>();

  constructor(probe: Probe, around: Surroundings) {
    this.#probe = probe;
    this.#around = around;
  }

  async inExpression(
    { root, text, unreadAt }: Expression,
    outside: Outside = { isAlive: false, alternatives: [] },
  ): Promise<Found | undefined> {
    if (unreadAt !== undefined) return undefined;
    return this.#inBranch({ ...this.#around, ...outside, probe: this.#probe, node: root, text });
  }

  /** Looks into a part that may be dead while all around it lives. */
  async #inBranch(site: Site): Promise<Found | undefined> {
    const { node, text, probe, hasFailed } = site;
    const isAsked = !site.isAlive && !hasFailed && !isScalar(node, text) && selectorsIn(site).length > 0;
    const alive = isAsked ? await tolerated(() => probe.hasValueMidway(numbersOf(opened(site)))) : undefined;
    return this.#inPart({ ...site, isAlive: site.isAlive || (alive !== undefined && 'value' in alive && alive.value) });
  }

  async #inPart(site: Site): Promise<Found | undefined> {
    const inner = site.node.name === 'VectorSelector' ? await this.#inRecordings(site) : await this.#inOperands(site);
    if (inner !== undefined) return inner;
    for (const check of site.hasMisfired ? MISREADINGS : CHECKS) {
      const found = await tolerated(() => check(site));
      if ('value' in found && found.value !== undefined) return found.value;
    }
    return undefined;
  }

  async #inOperands(site: Site): Promise<Found | undefined> {
    const { node, text, alternatives } = site;
    // Where nothing comes out within `absent` or on the right of `unless`, the rule fires more and not less.
    if (isAbsent(node, text)) return undefined;
    const all = operands(node).slice(0, node.getChild('Unless') === null ? undefined : 1);
    const threshold = isComparison(node) ? { node, text } : site.threshold;
    for (const operand of all) {
      const inner = { ...site, node: operand, threshold };
      const others = all.filter((other) => other !== operand).map((other) => ({ node: other, text }));
      let found: Found | undefined;
      if (node.getChild('Or') !== null) {
        const more = others.filter((other) => !isZero(other));
        found = await this.#inBranch({ ...inner, isAlive: false, alternatives: [...alternatives, ...more] });
        if (found !== undefined && !others.every(isZero)) found = { when: 'on one side of its `or`', ...found };
      } else if (calledFunction(node, text) === 'scalar') found = await this.#inBranch({ ...inner, isAlive: false });
      else found = await this.#inPart(inner);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** A recorded series is dead if all rules are that could give it. */
  async #inRecordings(site: Site): Promise<Found | undefined> {
    const rules = fittingRecordings(site);
    let first: Found | undefined;
    for (const rule of rules) {
      if (!this.#recorded.has(rule)) {
        // The entry also ends a circle of rules.
        this.#recorded.set(rule, undefined);
        const found = await this.inExpression(rule.expression, {
          isAlive: site.isAlive && rules.length === 1,
          threshold: site.threshold,
          alternatives: site.alternatives,
        });
        this.#recorded.set(rule, found && { within: rule, ...found });
      }
      if (this.#recorded.get(rule) === undefined) return undefined;
      first ??= this.#recorded.get(rule);
    }
    return first;
  }
}

/** The rules that record the selector's metric, without those whose own labels contradict it. */
function fittingRecordings(site: Site): RecordingRule[] {
  const selector = selectorsIn(site)[0]!;
  return site.recordings?.get(selector.name ?? '')?.filter((rule) => mayRecord(rule, selector)) ?? [];
}

async function wrongSelector(site: Site): Promise<Found | undefined> {
  const { node, probe, recordings } = site;
  if (site.isAlive || node.name !== 'VectorSelector') return undefined;
  const selector = selectorsIn(site)[0]!;
  const { name } = selector;
  if (name === null || OF_THE_RUN.test(name)) return undefined;
  const why = await whyNoSeries(probe, selector);
  if (why === undefined) return undefined;
  if (recordings?.has(name)) {
    const { matcher } = why;
    const rules = fittingRecordings(site);
    // A recording rule that had nothing to record is no mistake.
    if (matcher === undefined || rules.some(({ labels }) => matcher.label in labels)) return undefined;
    if (await dropsLabel(site, rules, matcher.label))
      return {
        at: node,
        cause: `${why.text}, since its recording rule drops it`,
        advice: `keep \`${matcher.label}\` in that rule`,
      };
  }
  const unrecorded = why.matcher === undefined ? besideRecordings(site, name) : undefined;
  if ((unrecorded === undefined && why.kind !== 'mistake') || (await isForOtherVersion(site, name, why)))
    return undefined;
  const mend = why.mended === undefined ? undefined : [replacing(node, why.mended)];
  return unrecorded ?? { at: node, cause: why.text, mend };
}

/** Finds a name that no rule records, although one records it in another spelling or for another window. */
function besideRecordings({ node, text, recordings }: Site, name: string): Found | undefined {
  if (recordings === undefined || recordings.has(name) || !name.includes(':')) return undefined;
  const names = [...recordings.keys()];
  const withoutNumbers = (each: string) => each.replaceAll(/\d+[smhdw]?/g, '');
  const sibling = names.find((each) => withoutNumbers(each) === withoutNumbers(name));
  if (sibling !== undefined)
    return {
      at: node,
      cause: `no rule records \`${name}\``,
      advice: `add a recording rule like the one for \`${sibling}\``,
    };
  const [twin] = twinsOf(name, names);
  if (twin === undefined) return undefined;
  const mend = [replacing(node, renamed(textOf(node, text), twin))];
  return { at: node, cause: `no rule records \`${name}\`; the nearest name is \`${twin}\``, mend };
}

/** Whether the series that the rules read have the label, and those that they record do not. */
async function dropsLabel({ probe }: Site, rules: readonly RecordingRule[], label: string): Promise<boolean> {
  const hasLabel = async (selector: string) => (await probe.series(selector)).some((labels) => label in labels);
  for (const { name, expression } of rules) {
    const whole = { node: expression.root, text: expression.text };
    // A rule that keeps the label may only have had nothing to record.
    if (partsIn(whole).some((part) => groupedBy(part).includes(label))) continue;
    for (const { text } of selectorsIn(whole)) if ((await hasLabel(text)) && !(await hasLabel(name))) return true;
  }
  return false;
}

/** Whether the other side of an `or` is the selector as this system needs it. */
async function isForOtherVersion(site: Site, name: string, { matcher, meant }: NoSeries): Promise<boolean> {
  const family = (metric: string) => metric.replace(/_(bucket|count|sum)$/, '');
  // In `old or new` either name may be lacking, or both.
  const isValue = (other: Part) =>
    isUnfiltered(other.node, other.text) && selectorsIn(other).some((each) => each.name !== name);
  if (matcher === undefined && site.alternatives.some(isValue)) return true;
  for (const other of site.alternatives.flatMap(selectorsIn)) {
    if (other.name === null) continue;
    const isRelated = family(other.name) === family(name) || twinsOf(name, [other.name]).length > 0;
    if (other.name !== name && isRelated && (await site.probe.hasSeries(other.text))) return true;
    if (other.name !== name || matcher === undefined) continue;
    const own = selectorsIn(site)[0]!.matchers.map(({ label }) => label);
    const isMeant = other.matchers.some(({ label, value }) =>
      meant?.label === matcher.label ? label === meant.label && value === meant.value : !own.includes(label),
    );
    if (isMeant) return true;
  }
  return false;
}
