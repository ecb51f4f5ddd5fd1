/** Shows a search on stderr: two lines for each trial, and on a terminal a live line for the one under way. */

import { printableLine } from '../../../basics/printable.ts';
import { CLEAR_LINE } from '../../../basics/text_stream.ts';
import { type Context, note, pathWord } from '../cli/context.ts';
import { shorten, widthOf } from '../cli/terminal.ts';

const LABEL_WIDTH = 11;
const LIVE_MS = 1000;

export class SearchProgress {
  readonly #context: Context;
  #startedAt = 0;
  #current = { label: '', text: '' };
  #timer: NodeJS.Timeout | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  started(text: string): void {
    this.#startedAt = performance.now();
    this.#say('search', text);
  }

  began(label: string, text: string): void {
    const { stderr } = this.#context.terminal;
    this.clear();
    this.#current = { label, text };
    if (!stderr.isTTY) return;
    const show = () => stderr.write(CLEAR_LINE + shorten(this.#line(label, text), widthOf(stderr) - 1));
    this.#timer = setInterval(show, LIVE_MS).unref();
    show();
  }

  ended(outcome: string, isBad = false): void {
    const { stderr, errColors } = this.#context.terminal;
    const { label, text } = this.#current;
    const paint = isBad ? errColors.red : errColors.dim;
    const first = this.#line(label, text);
    this.clear();
    stderr.write(`${first}\n${' '.repeat(this.#line('', '').length)}${paint(printableLine(outcome))}\n`);
  }

  found(scenario: string): void {
    this.#say('found', `the scenario is ${pathWord(this.#context, scenario)}`);
  }

  note(text: string): void {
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
