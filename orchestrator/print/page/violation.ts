/**
 * Draws a violation of linearizability with a lane for each process, a bar for each operation, the impossible one in
 * red.
 */

import { html, type Markup } from '../../../basics/markup.ts';
import { atNode, type Operation, processName, type Violation } from '../../../checkers/index.ts';
import { formatSeconds } from '../../model/format.ts';
import { beforeText, eventTimes, operationLabel } from '../violation.ts';

/** The widest drawing in pixels. A drawing is only as wide as its labels need, so short ones fit on a phone. */
const WIDTH_MAX = 960;
const NAME_WIDTH = 80;
const LANE_HEIGHT = 48;
const AXIS_HEIGHT = 24;
/** The narrowest bar, so that an operation that took no time is visible. */
const BAR_WIDTH_MIN = 4;
const CHARACTER_WIDTH = 6.8;
const TICK_LABEL_WIDTH = 60;

/** Renders the drawing with its caption. Its colours are classes of `style.css`, so that it follows the theme. */
export function renderViolation(violation: Violation): Markup {
  const { key, reason } = violation;
  return html`<figure class="violation"><figcaption><b>Entry ${key}</b>: ${reason}. ${beforeText(violation)} The time axis shows only the order of events and is not to scale.</figcaption><div class="scroll">${drawing(violation)}</div></figure>`;
}

function drawing({ window, impossible, reason }: Violation): Markup {
  const scale = new Scale(window);
  const processes = [...new Set(window.map(({ process }) => process))];
  const height = processes.length * LANE_HEIGHT + AXIS_HEIGHT;
  const lanes = processes.map((process, lane) => {
    const own = window.filter((operation) => operation.process === process);
    const bars = own.map((operation, position) => {
      const next = own[position + 1];
      const room = (next === undefined ? scale.width : scale.x(next.start)) - scale.x(operation.start);
      return bar(operation, { scale, y: lane * LANE_HEIGHT, room }, operation === window[impossible]);
    });
    return html`<text class="process" x="0" y="${lane * LANE_HEIGHT + 35}">${processName(process).replace('the ', '')}</text>${bars}`;
  });
  const spoken = window
    .map((operation) => `${processName(operation.process)}: ${operationLabel(operation)}`)
    .join('; ');
  return html`<svg role="img" aria-label="${reason}. ${spoken}" width="${scale.width}" height="${height}">${scale.ticks(height)}${lanes}</svg>`;
}

/** Maps moments to x coordinates. */
class Scale {
  readonly width: number;
  readonly #moments: readonly number[];
  readonly #step: number;

  /** A step is wide enough for each label to end before the next operation of its process. The last labels extend into the margin. */
  constructor(window: readonly Operation[]) {
    this.#moments = eventTimes(window);
    const steps = Math.max(1, this.#moments.length - 1);
    const labels = window.map((operation) => {
      const next = window.find(({ process, start }) => process === operation.process && start > operation.start);
      const from = this.#moments.indexOf(operation.start);
      const width = (operationLabel(operation).length + 3) * CHARACTER_WIDTH;
      return { width, from, room: next === undefined ? null : this.#moments.indexOf(next.start) - from };
    });
    const wanted = Math.max(TICK_LABEL_WIDTH, ...labels.map(({ width, room }) => (room === null ? 0 : width / room)));
    const beyond = labels.map(({ width, from, room }) => (room === null ? width - (steps - from) * wanted : 0));
    const margin = Math.min(200, Math.max(40, ...beyond));
    this.#step = Math.min((WIDTH_MAX - NAME_WIDTH - margin) / steps, wanted);
    this.width = Math.round(NAME_WIDTH + margin + steps * this.#step);
  }

  /** The x coordinate of a moment. Null, for an operation that never ended, is the right edge. */
  x(time: number | null): number {
    return time === null ? this.width : Math.round(NAME_WIDTH + this.#moments.indexOf(time) * this.#step);
  }

  ticks(height: number): Markup[] {
    const every = Math.ceil(TICK_LABEL_WIDTH / this.#step);
    const first = this.#moments[0] ?? 0;
    return this.#moments.map((moment, index) => {
      const x = this.x(moment);
      const label =
        index % every === 0 &&
        html`<text class="moment" x="${x}" y="${height - 5}" text-anchor="middle">+${formatSeconds((moment - first) / 1000)}</text>`;
      return html`<line class="tick" x1="${x}" x2="${x}" y1="0" y2="${height - AXIS_HEIGHT + 4}"/>${label}`;
    });
  }
}

interface Place {
  readonly scale: Scale;
  readonly y: number;
  /** The width in pixels up to the next operation of the same process. */
  readonly room: number;
}

function bar(operation: Operation, { scale, y, room }: Place, isImpossible: boolean): Markup {
  const from = scale.x(operation.start);
  const width = Math.max(BAR_WIDTH_MIN, scale.x(operation.end) - from);
  const isObservation = operation.operation === 'read' || ['absent', 'refused'].includes(operation.outcome);
  const kind = isImpossible ? 'impossible' : isObservation ? 'observation' : 'write';
  const said = operationLabel(operation);
  const text = isImpossible ? `✘ ${said}` : said;
  // A label at the right edge extends to the left.
  const endsRight = from + text.length * CHARACTER_WIDTH > scale.width;
  const characters = Math.max(3, Math.floor(room / CHARACTER_WIDTH));
  const shown = endsRight || text.length <= characters ? text : `${text.slice(0, characters - 1)}…`;
  const x = endsRight ? from + width : from;
  const anchor = endsRight ? 'end' : 'start';
  return html`<rect class="${kind}${operation.end === null && ' open'}" x="${from}" y="${y + 22}" width="${width}" height="18" rx="3"><title>${said}, by ${processName(operation.process)}${atNode(operation.node)}</title></rect><text class="said${isImpossible && ' impossible'}" x="${x}" y="${y + 16}" text-anchor="${anchor}">${shown}</text>`;
}
