/**
 * Shows the progress of a run. On a terminal the last line is live; in a file there are plain lines, and few of them while the load
 * runs.
 */

import { printableLine, withoutColors } from '../../../basics/printable.ts';
import { CLEAR_LINE } from '../../../basics/text_stream.ts';
import { createProgressRenderer, type ProgressRenderer } from '../../../tools/progress.ts';
import type { RunEvent } from '../../context/events.ts';
import { CHECKERS_IN_RUN_ORDER, recordedResult } from '../../inputs/checkers/list.ts';
import { rivalsText } from '../../model/bridge.ts';
import { describeEvent } from '../../model/fault_events.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { describeValues } from '../../model/parameters.ts';
import { describeFaultRecord, type FaultRecord, injectionName, type RunRecord } from '../../model/record.ts';
import { heldText, outagesOf, recoveryOf } from '../../model/recovery.ts';
import type { Scenario } from '../../model/scenario.ts';
import { durationLiteral } from '../../model/units.ts';
import { describeExample } from '../../print/anomaly.ts';
import { shorten } from '../../print/columns.ts';
import { firingName, withShortValues } from '../../report/index.ts';
import { readyText, type Terminal, widthOf } from '../cli/terminal.ts';
import { linkLines, type PagedRun } from './page_links.ts';

/** Without a terminal, the interval between two lines about the load or the judging. */
const PLAIN_LINE_MS = 10_000;

interface CheckerLine {
  readonly text: string;
  readonly good: boolean;
}

/** A run that is one of many. */
interface Row {
  /** Such as `2 of 4`. */
  readonly place: string;
  /** Whether its progress is one line: a live one on a terminal, and else one when it begins. Warnings stay. */
  readonly isBrief: boolean;
}

export class RunProgress {
  readonly #row: Row | undefined;
  readonly #terminal: Terminal;
  readonly #now: () => number;
  readonly #tools: ProgressRenderer;
  /** The scenario, until its plan has been shown. */
  #scenario: Scenario | undefined;
  #id = '';
  #runId = '';
  #paged: PagedRun = { directory: '' };
  #labels: readonly string[] = [];
  #startedAt = 0;
  #loadStartedAt = Number.POSITIVE_INFINITY;
  #live = false;
  #obtaining = false;
  #lastLoadLineMs = 0;
  #lastJudgeLineAt = Number.POSITIVE_INFINITY;
  readonly #faults = new Map<string, FaultRecord>();

  constructor(terminal: Terminal, now: () => number = Date.now, row?: Row) {
    this.#row = row;
    this.#terminal = terminal;
    this.#now = now;
    this.#tools = createProgressRenderer(terminal.stderr, now);
  }

  readonly show = (event: RunEvent): void => {
    switch (event.type) {
      case 'created':
        this.#startedAt = this.#now();
        this.#scenario = event.record.scenario;
        this.#id = this.#scenario.id;
        this.#runId = event.record.id;
        this.#paged = { home: event.record.home, directory: event.directory };
        this.#heading(this.#scenario);
        if (this.#scenario.parameters) this.#line('parameters', describeValues(this.#scenario.parameters));
        break;
      case 'limit':
        this.#line('note', event.text);
        break;
      case 'tool':
        this.#tool(event);
        break;
      case 'phase':
        this.#phase(event);
        break;
      case 'nodes':
        this.#nodes(event.ready, event.total);
        break;
      case 'backend':
        this.#endTools();
        if (event.isPassing) this.#temporary(event.label, event.text);
        else this.#line(event.label, event.text);
        break;
      case 'prometheus':
        this.#line('prometheus', `ready ${this.#since()}`);
        break;
      case 'live':
        this.#paged = { ...this.#paged, live: event.url };
        this.#line('live', event.url);
        break;
      case 'alertmanager':
        this.#line('paging', `Alertmanager is at ${event.url}`);
        break;
      case 'notified':
        this.#notified(event);
        break;
      case 'peak':
        this.#line('peak', event.text);
        break;
      case 'setup':
        this.#line('setup', "waiting for the script's setup()");
        break;
      case 'load':
        this.#load(event);
        break;
      case 'fault':
        this.#fault(event);
        break;
      case 'alert':
        this.#alert(event);
        break;
      case 'nodeEnded':
        this.#warn(`${event.name} ${event.how}`);
        break;
      case 'checking':
        this.#temporary('check', event.what);
        break;
      case 'checked':
        for (const { text, good } of describeCheckers(withShortValues(event.checkers, this.#runId)))
          this.#line('check', good ? text : this.#terminal.errColors.red(text));
        break;
      case 'judging':
        this.#judging(event.what);
        break;
      case 'warning':
        this.#warn(event.message);
        break;
    }
  };

  /** Clears the live line. */
  end(): void {
    this.#endTools();
    this.#clear();
  }

  #heading({ id, title }: Scenario): void {
    const { stderr, errColors } = this.#terminal;
    if (this.#row?.isBrief && stderr.isTTY) this.#temporary('start', printableLine(title));
    else this.#write(`${this.#row ? `${this.#row.place}  ` : ''}${errColors.bold(id)}  ${printableLine(title)}\n`);
  }

  #tool({ progress }: RunEvent & { type: 'tool' }): void {
    // A download or a build takes long enough to be shown in a row, too.
    if (this.#row?.isBrief && progress.step === 'ready' && !this.#obtaining) return;
    this.#obtaining = true;
    // A build takes minutes, so show the plan of the run meanwhile.
    if (progress.step === 'explaining' && this.#scenario) this.#plan(this.#scenario);
    this.#tools.onProgress(progress);
  }

  #plan({ nodes, load, faults, criteria }: Scenario): void {
    this.#scenario = undefined;
    const rate = load.ratePerSecond > 0 ? `${load.ratePerSecond} operations/s` : 'operations';
    const time = load.durationMs > 0 ? ` for ${durationLiteral(load.durationMs)}` : '';
    this.#line('next', `k6 sends ${rate} to ${nodes} nodes${time}`);
    for (const { atMs, kind, target, healAfterMs, isPermanent, repeat, roll, when } of faults) {
      const again = repeat ? `, ${repeat.count} times` : roll?.isOneByOne ? ', one node at a time' : '';
      const heal = healAfterMs === 0 ? '' : `, healed after ${durationLiteral(healAfterMs)}`;
      const fault = `${kind} ${target}${isPermanent ? ', never healed' : heal}${again}`;
      this.#line(
        'next',
        `${durationLiteral(atMs)} into the load${when ? `, when ${describeEvent(when.event)}` : ''}: ${fault}`,
      );
    }
    this.#line('next', `${criteria.length} criteria decide whether the run passes`);
  }

  #endTools(): void {
    if (this.#obtaining) this.#tools.end();
    this.#obtaining = false;
  }

  #phase({ phase, expectedMs, labels = this.#labels }: RunEvent & { type: 'phase' }): void {
    this.#labels = labels;
    this.#endTools();
    if (phase === 'loading') {
      this.#loadStartedAt = this.#now();
      const time = `${this.#scenario?.load.endsAtRecovery || this.#scenario?.load.endsEarly ? 'at most ' : ''}${durationLiteral(expectedMs)}`;
      const pace = expectedMs === 0 ? 'as fast as the system answers' : `running for ${time}`;
      this.#line('load', `${pace} ${this.#since()}`);
    }
    if (phase === 'settling' && !this.#scenario?.load.endsAtRecovery)
      this.#line('settle', `waiting ${durationLiteral(expectedMs)} for the last metrics and checks`);
    if (phase === 'stopping') this.#temporary('stop', 'stopping nodes, k6 and Prometheus');
    if (phase === 'judging') this.#judgeLine('evaluating the alert rules on the stored metrics');
  }

  #judging(what: string): void {
    this.#temporary('judge', what);
    if (!this.#terminal.stderr.isTTY && this.#now() - this.#lastJudgeLineAt >= PLAIN_LINE_MS) this.#judgeLine(what);
  }

  #judgeLine(text: string): void {
    this.#lastJudgeLineAt = this.#now();
    this.#line('judge', text);
  }

  #nodes(ready: number, total: number): void {
    const text = readyText(ready, total);
    if (ready === total) this.#line('cluster', `${text} ${this.#since()}`);
    else this.#temporary('cluster', text);
  }

  #load(event: RunEvent & { type: 'load' }): void {
    const { elapsedMs, totalMs, counted = 'operations', operations, failed, ratePerSecond } = event;
    const elapsed = Math.min(elapsedMs, totalMs);
    const done = `${operations} ${counted}, ${Math.round(ratePerSecond)}/s${failed > 0 ? `, ${failed} failed` : ''}`;
    // A load without a duration has no known end.
    const text = totalMs === 0 ? `${clock(elapsedMs)}  ${done}` : `${clock(elapsed)} of ${clock(totalMs)}  ${done}`;
    this.#temporary('load', totalMs === 0 ? text : `${bar(elapsed / totalMs)} ${text}`);
    if (this.#terminal.stderr.isTTY || elapsedMs - this.#lastLoadLineMs < PLAIN_LINE_MS) return;
    this.#lastLoadLineMs = elapsedMs;
    this.#line('load', text);
  }

  #fault({ step, outcome, loadStartedAt, at = this.#now() }: RunEvent & { type: 'fault' }): void {
    const { errColors } = this.#terminal;
    this.#faults.set(injectionName(outcome), outcome);
    const what = describeFault(step, outcome, [...this.#faults.values()], at, this.#labels);
    const text = `${clock(at - loadStartedAt)} ${injectionName(outcome)}: ${what}`;
    const paint = step === 'injected' || step === 'failed' ? errColors.yellow : errColors.green;
    this.#line('fault', paint(text));
  }

  /**
   * Shows the time that the report will have. Rules look three seconds back, so the line is printed that much later.
   */
  #alert({ step, firing, loadStartedAt }: RunEvent & { type: 'alert' }): void {
    const { red, yellow, green } = this.#terminal.errColors;
    const { from, forbiddenAt = from, resolvedAt = from, expectation, summary } = firing;
    const line = (at: number, text: string) =>
      printableLine(`${clock(roundedToSeconds(at - loadStartedAt))} ${firingName(firing, this.#labels)} ${text}`);
    if (step === 'resolved') {
      const text = line(resolvedAt, `is resolved after ${durationLiteral(roundedToSeconds(resolvedAt - from))}`);
      // A forbidden alert fails the run even if it resolves, so this line is not green.
      this.#line('alert', expectation?.kind === 'forbidden' ? text : green(text));
    } else if (expectation?.kind === 'forbidden') {
      const verb = step === 'fired' ? 'fires' : 'still fires';
      this.#line('alert', red(line(forbiddenAt, `${verb}, FORBIDDEN: ${expectation.because}`)));
      if (summary !== '') this.#line('', printableLine(summary.replaceAll(/\s+/g, ' ')));
    } else {
      this.#line('alert', yellow(line(from, `fires, ${expectation?.kind}: ${expectation?.because}`)));
    }
  }

  #notified({ notification, isStretched }: RunEvent & { type: 'notified' }): void {
    const { receiver, alert, status, since, labels, annotations } = notification;
    // Metrics are missing while nodes start, which is no part of the drill.
    if (since < this.#loadStartedAt) return;
    const { red, green } = this.#terminal.errColors;
    const name = labels.node === undefined ? alert : `${alert} (node ${labels.node})`;
    const time = new Date(since).toISOString().slice(11, 19);
    const began = isStretched ? `${name} fires, in simulated time` : `${name} has been firing since ${time} UTC`;
    this.#line(receiver, status === 'firing' ? red(began) : green(`${name} is resolved`));
    if (status === 'resolved') return;
    for (const text of [annotations.summary ?? annotations.description, ...linkLines(annotations, this.#paged)])
      if (text) this.#line('', text.trim().replaceAll(/[\s\p{Cc}]+/gu, ' '));
  }

  #since(): string {
    return this.#terminal.errColors.dim(`(${((this.#now() - this.#startedAt) / 1000).toFixed(1)} s)`);
  }

  #warn(message: string): void {
    this.#lasting('warning', this.#terminal.errColors.yellow(message));
  }

  #line(what: string, text: string): void {
    if (this.#row?.isBrief) this.#temporary(what, withoutColors(text));
    else this.#lasting(what, text);
  }

  #lasting(what: string, text: string): void {
    this.#write(`${this.#terminal.errColors.dim(what.padEnd(10))} ${text}\n`);
  }

  /** Writes a line that the next line replaces. Writes nothing without a terminal. */
  #temporary(what: string, text: string): void {
    const { stderr, errColors } = this.#terminal;
    if (!stderr.isTTY) return;
    const isBrief = this.#row?.isBrief;
    const start = isBrief ? `${this.#row!.place}  ${this.#id}  ${what}` : what.padEnd(10);
    const width = widthOf(stderr) - start.length - 2;
    // The address of the live page has no line of its own in a row.
    const withLink = `${text}  ${this.#paged.live}`;
    const hasLink = isBrief && this.#paged.live !== undefined && what !== 'live' && withLink.length <= width;
    this.#write(
      width > 0
        ? `${errColors.dim(start)} ${shorten(hasLink ? withLink : text, width)}`
        : shorten(start, widthOf(stderr) - 1),
    );
    this.#live = true;
  }

  #write(text: string): void {
    this.#clear();
    this.#terminal.stderr.write(text);
  }

  #clear(): void {
    if (this.#live) this.#terminal.stderr.write(CLEAR_LINE);
    this.#live = false;
  }
}

function describeFault(
  step: (RunEvent & { type: 'fault' })['step'],
  outcome: FaultRecord,
  faults: readonly FaultRecord[],
  at: number,
  labels: readonly string[],
): string {
  const { injectedAt, healedAt, healthAfter, rivalLeaders } = outcome;
  const after = (from: number | undefined, to: number | undefined) =>
    from === undefined || to === undefined ? '' : ` after ${durationLiteral(to - from)}`;
  switch (step) {
    case 'injected':
      return describeFaultRecord(outcome, labels);
    case 'service-recovered': {
      const outages = outagesOf(outcome);
      const { from, to, of, isWait } = outages.find((outage) => outage.to === at) ?? outages.at(-1)!;
      if (outcome.impact === undefined) return `a probe succeeds${after(from, to)}`;
      return `the ${isWait ? 'wait' : 'outage'}${of === undefined ? '' : ` of ${of}`} ended${after(from, to)}`;
    }
    case 'healed':
      if (outcome.kind === 'upgrade') return `started again${after(injectedAt, healedAt)}`;
      return `${FAULTS[outcome.kind].needsNoHeal ? 'over' : 'healed'}${after(injectedAt, healedAt)}`;
    case 'upgraded':
      return outcome.effect!;
    case 'rival-leaders':
      return `not recovered: ${rivalsText(rivalLeaders!, outcome.rivalShard)}`;
    case 'recovered': {
      const { nodesMs = 0 } = recoveryOf(outcome, faults);
      const ready = `${healthAfter} nodes ready${rivalLeaders ? ' without a second leader' : ''}`;
      return `${ready} after ${durationLiteral(nodesMs)}${heldText(outcome, nodesMs)}`;
    }
    case 'failed':
      return outcome.error ?? 'failed';
  }
}

/** Formats 83000 as `1:23`. */
function clock(milliseconds: number): string {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function roundedToSeconds(milliseconds: number): number {
  return Math.round(milliseconds / 1000) * 1000;
}

function bar(ratio: number): string {
  const full = Math.round(Math.min(1, ratio) * 20);
  return `${'█'.repeat(full)}${'░'.repeat(20 - full)}`;
}

/** Formats the checkers' results for the terminal: one line each, with the first example of what is wrong. */
function describeCheckers(record: NonNullable<RunRecord['checkers']>): CheckerLine[] {
  const lines: CheckerLine[] = [];
  for (const checker of CHECKERS_IN_RUN_ORDER) {
    const result = recordedResult(record, checker);
    if (result == null) continue;
    const summary = checker.summary(result);
    lines.push({ text: summary.line, good: summary.result === 'pass' });
    const example = checker.examples?.(result).items[0];
    if (example === undefined) continue;
    lines.push({ text: describeExample(example), good: false });
  }
  if (record.finalReads !== undefined) lines.push({ text: record.finalReads, good: true });
  for (const [name, problem] of Object.entries(record.problems))
    lines.push({ text: `${name} not checked: ${problem}`, good: false });
  return lines;
}
