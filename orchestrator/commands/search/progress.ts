/** Shows a search on stderr: two lines for each trial, and on a terminal a live line for the one under way. */

import { printableLine } from '../../../basics/printable.ts';
import { CLEAR_LINE } from '../../../basics/text_stream.ts';
import { shorten } from '../../print/columns.ts';
import { type Context, note, pathWord } from '../cli/context.ts';
import { widthOf } from '../cli/terminal.ts';

const LABEL_WIDTH = 11;
const LIVE_MS = 1000;

export class SearchProgress {
  readonly #context: Context;
  #startedAt = 0;
  /** The texts of the trials under way, by their labels. */
  readonly #open = new Map<string, string>();
  #last = '';
  #timer: NodeJS.Timeout | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  started(text: string): void {
    this.#startedAt = performance.now();
    this.#say('search', text);
  }

  began(label: string, text: string): void {
    this.#open.set(label, text);
    this.#last = label;
    this.#showLive();
  }

  ended(outcome: string, isBad = false, label = this.#last): void {
    const { stderr, errColors } = this.#context.terminal;
    const paint = isBad ? errColors.red : errColors.dim;
    const first = this.#open.has(label) ? `${this.#line(label, this.#open.get(label)!)}\n` : '';
    this.clear();
    stderr.write(`${first}${' '.repeat(this.#line('', '').length)}${paint(printableLine(outcome))}\n`);
    this.dropped(label);
  }

  dropped(label: string): void {
    this.#open.delete(label);
    this.#showLive();
  }

  /** Shows the oldest trial under way, and counts the others. */
  #showLive(): void {
    const { stderr } = this.#context.terminal;
    const [oldest, ...others] = this.#open;
    this.clear();
    if (!stderr.isTTY || oldest === undefined) return;
    const [label, text] = oldest;
    const line = () => this.#line(label, others.length === 0 ? text : `and ${others.length} more: ${text}`);
    const show = () => stderr.write(CLEAR_LINE + shorten(line(), widthOf(stderr) - 1));
    this.#timer = setInterval(show, LIVE_MS).unref();
    show();
  }

  reducing(scenario: string): void {
    this.#say('next', pathWord(this.#context, scenario));
  }

  found(scenario: string): void {
    this.#say('found', `the scenario is ${pathWord(this.#context, scenario)}`);
  }

  note(text: string): void {
    this.clear();
    note(this.#context, text);
  }

  #say(label: string, text: string): void {
    this.clear();
    this.#context.terminal.stderr.write(`${this.#line(label, text)}\n`);
  }

  /** Removes the live line. */
  clear(): void {
    if (this.#timer === undefined) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#context.terminal.stderr.write(CLEAR_LINE);
  }

  #line(label: string, text: string): string {
    const seconds = Math.floor((performance.now() - this.#startedAt) / 1000);
    const clock = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
    return `${clock.padStart(5)}  ${label.padEnd(LABEL_WIDTH)}${printableLine(text)}`;
  }
}
