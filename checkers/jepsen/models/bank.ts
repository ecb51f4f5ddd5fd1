/**
 * `jepsen.tests.bank`: every read of all accounts adds up to the total. The total, the accounts, and whether a balance
 * may be negative are options of the test, and not in its history. What depends on one that is not given is unknown.
 */
import { counted } from '../../../basics/counted.ts';
import {
  accountsWith,
  type Balances,
  balancesText,
  isMissing,
  isNegative,
  type Transfer,
  totalOf,
} from '../../bank/balances.ts';
import { wrongFinalBalances } from '../../bank/final_balances.ts';
import { FINAL_READER } from '../../history/final_reads.ts';
import {
  type Answer,
  byKey,
  type Case,
  describeCaller,
  keyPrefix,
  linesOf,
  type ModelFinding,
  type ModelInput,
  placeOf,
  summarizeCases,
  valueError,
} from '../model.ts';
import type { Call } from '../reading/calls.ts';
import { isMap, isVector, nameOf, type Value } from '../reading/value.ts';

interface Read {
  readonly call: Call;
  readonly balances: Balances;
}

/** The types of finding are those of Jepsen, and one for an exported run. Each has its text for one case and for many. */
const MISTAKES = {
  'unexpected-key': ['read shows an account that does not exist', 'reads show an account that does not exist'],
  'nil-balance': ['read shows a balance of nil', 'reads show a balance of nil'],
  'wrong-total': ['read shows a wrong total', 'reads show a wrong total'],
  'negative-value': ['read shows a negative balance', 'reads show a negative balance'],
  'wrong-final-balance': ['final balance does not match the transfers', 'final balances do not match the transfers'],
} as const;

interface Mistake extends Case {
  readonly type: keyof typeof MISTAKES;
}

const TOTALS_SHOWN = 5;

export function checkBank(input: ModelInput): Answer {
  const audits = [...byKey(input.calls)].map(([key, calls]) => new Audit(key, { ...input, calls }));
  const mistakes = audits.flatMap((audit) => audit.mistakes());
  const ofType = (type: string) => mistakes.filter((mistake) => mistake.type === type);
  const findings = [
    ...Object.entries(MISTAKES).flatMap(([type, [one, many]]) => summarizeCases(type, ofType(type), one, many)),
    ...audits.flatMap((audit) => audit.disagreement()),
  ];
  const totals = new Set(audits.map(({ total }) => total));
  const [total] = totals;
  const hasMoved = input.calls.some(({ f, outcome }) => f === 'transfer' && outcome === 'ok');
  return {
    claim: totals.size === 1 && total !== undefined ? `total ${total}` : 'constant total',
    findings,
    doubt: audits.map((audit) => audit.doubts().join('; ')).find(Boolean),
    notes: [
      ...audits[0]!.notes,
      ...(hasMoved ? [] : ['no transfer succeeded, so the history shows nothing about transactions']),
    ],
  };
}

/** Judges one bank. */
class Audit {
  /** Undefined if nothing shows it for certain. */
  readonly total: number | undefined;
  readonly notes: string[] = [];
  readonly #prefix: string;
  readonly #input: ModelInput;
  readonly #reads: readonly Read[];
  readonly #transfers: readonly Call[];
  /** The balances with which an exported run opened its accounts. Other histories have none. */
  readonly #opening: Balances;

  constructor(key: string, input: ModelInput) {
    const { calls, settings, unit } = input;
    const answered = (name: string) => calls.filter(({ f, outcome }) => f === name && outcome === 'ok');
    this.#prefix = keyPrefix(key);
    this.#input = input;
    this.#reads = answered('read').map((call) => ({ call, balances: toBalances(call, call.result) }));
    this.#transfers = calls.filter(({ f }) => f === 'transfer');
    const opens = settings.run === undefined ? [] : answered('open');
    this.#opening = new Map(opens.flatMap((call) => [...toBalances(call, call.argument)]));
    this.total = settings.totalAmount ?? (opens.length > 0 ? totalOf(this.#opening) : undefined);
    if (this.total !== undefined) return;
    const first = this.#readBeforeTransfers();
    if (first === undefined) return;
    this.total = totalOf(first.balances);
    const source = `${this.#prefix}the total is that of the read in ${placeOf(first.call, unit)}, before any transfer`;
    this.notes.push(`${source}; --total-amount also checks that read`);
  }

  mistakes(): Mistake[] {
    return [...this.#reads.flatMap((read) => this.#mistakeIn(read) ?? []), ...this.#wrongFinalBalances()];
  }

  /** Whatever the total is, reads that differ in it cannot all be right. */
  disagreement(): ModelFinding[] {
    const totals = this.#firstReadByTotal();
    if (this.total !== undefined || totals.size < 2) return [];
    const shown = [...totals].slice(0, TOTALS_SHOWN);
    const text = `the reads show ${counted(totals.size, 'different total')}; --total-amount tells which reads are wrong`;
    return [
      {
        type: 'wrong-total',
        text: this.#prefix + text,
        details: shown.map(([total, read]) => this.#describe(read, `a total of ${total}`)),
        lines: linesOf(shown.map(([, { call }]) => call)),
      },
    ];
  }

  doubts(): string[] {
    const { settings, unit } = this.#input;
    if (this.#reads.length === 0) return [`${this.#prefix}no read was answered`];
    const [total] = this.#firstReadByTotal().keys();
    const negative = this.#reads.find(({ balances }) => accountsWith(balances, isNegative).length > 0);
    const stray = settings.accounts === undefined ? this.#strayAccount() : undefined;
    const doubts = [
      this.total === undefined &&
        `every read adds up to ${total}, but none came before the first transfer: if that is the test's total, pass --total-amount ${total}`,
      negative !== undefined &&
        settings.negativeBalances === undefined &&
        `a balance is negative in ${placeOf(negative.call, unit)}, which some tests allow: pass --negative-balances allowed or forbidden`,
      stray !== undefined &&
        `only some reads show account ${stray}, and no transfer names it: give the test's accounts with --accounts`,
    ];
    return doubts.flatMap((doubt) => (doubt === false ? [] : this.#prefix + doubt));
  }

  /** A read counts once, under the first of Jepsen's rules that it breaks. */
  #mistakeIn(read: Read): Mistake | undefined {
    const { accounts, negativeBalances } = this.#input.settings;
    const { call, balances } = read;
    const found = (type: Mistake['type'], what: string, shown?: string[]): Mistake | undefined =>
      shown?.length === 0 ? undefined : { type, calls: [call], describe: () => this.#describe(read, what, shown) };
    const unexpected = accounts === undefined ? [] : [...balances.keys()].filter((each) => !accounts.includes(each));
    const total = totalOf(balances);
    const negative = negativeBalances === 'forbidden' ? accountsWith(balances, isNegative) : [];
    return (
      found('unexpected-key', 'an account that is not in --accounts', unexpected) ??
      found('nil-balance', 'an account without a balance', accountsWith(balances, isMissing)) ??
      (total === (this.total ?? total) ? undefined : found('wrong-total', `a total of ${total}, not ${this.total}`)) ??
      found('negative-value', 'a negative balance', negative)
    );
  }

  #wrongFinalBalances(): Mistake[] {
    if (this.#opening.size === 0) return [];
    const having = (outcome: Call['outcome']) =>
      this.#transfers.filter((call) => call.outcome === outcome).map(toTransfer);
    const books = { opening: this.#opening, committed: having('ok'), unknown: having('info') };
    return this.#reads
      .filter(({ call }) => call.client === FINAL_READER)
      .flatMap(({ call, balances }) =>
        wrongFinalBalances(balances, books).map(
          (text): Mistake => ({ type: 'wrong-final-balance', calls: [call], describe: () => this.#prefix + text }),
        ),
      );
  }

  /** Returns a read that shows the opening balances, if all reads before the first transfer agree on their total. */
  #readBeforeTransfers(): Read | undefined {
    const begin = this.#transfers.reduce((least, { start }) => Math.min(least, start), Number.POSITIVE_INFINITY);
    const early = this.#reads.filter(
      ({ call, balances }) => call.end < begin && balances.size > 0 && isWhole(balances),
    );
    return new Set(early.map(({ balances }) => totalOf(balances))).size === 1 ? early[0] : undefined;
  }

  #firstReadByTotal(): Map<number, Read> {
    const found = new Map<number, Read>();
    for (const read of this.#reads) {
      const total = totalOf(read.balances);
      if (!found.has(total) && isWhole(read.balances)) found.set(total, read);
    }
    return found;
  }

  /** Returns an account that may not belong to the test. Some tests delete an account that is empty. */
  #strayAccount(): string | undefined {
    const counts = new Map<string, number>();
    for (const { balances } of this.#reads)
      for (const account of balances.keys()) counts.set(account, (counts.get(account) ?? 0) + 1);
    const partial = [...counts.keys()].filter((account) => counts.get(account)! < this.#reads.length);
    if (partial.length === 0) return undefined;
    const named = new Set(this.#transfers.map(toTransfer).flatMap(({ from, to }) => [from, to]));
    return partial.find((account) => !named.has(account));
  }

  #describe({ call, balances }: Read, what: string, accounts?: string[]): string {
    const caller = describeCaller(call, this.#input.unit);
    return `${this.#prefix}${caller} read ${what}: {${balancesText(balances, accounts)}}`;
  }
}

function isWhole(balances: Balances): boolean {
  return accountsWith(balances, isMissing).length === 0;
}

/** Older tests read a vector, whose positions are the accounts. For Jepsen, nil is a read of no account. */
function toBalances(call: Call, value: Value): Balances {
  if (value === null) return new Map();
  const entries = isMap(value) ? value.entries : isVector(value) ? [...value.entries()] : undefined;
  if (entries === undefined || !entries.every(([, balance]) => balance === null || Number.isSafeInteger(balance)))
    throw valueError(call, value, 'a whole number for each account, such as {0 60, 1 40}');
  return new Map(entries.map(([account, balance]) => [nameOf(account), balance as number | null]));
}

function toTransfer(call: Call): Transfer {
  const { argument } = call;
  const fields = new Map(isMap(argument) ? argument.entries.map(([name, value]) => [nameOf(name), value]) : []);
  const [from = null, to = null, amount] = ['from', 'to', 'amount'].map((name) => fields.get(name));
  if (from === null || to === null || typeof amount !== 'number')
    throw valueError(call, argument, 'a map such as {:from 0, :to 1, :amount 5}');
  return { from: nameOf(from), to: nameOf(to), amount };
}
