/** Shows the lines of all logs around a moment, with faults and alerts between them. */
import { formatOffset } from '../../../model/format.ts';
import type { LogData, LogRow, Pack, RunMoment } from '../../timeline/data.ts';
import { comparePositions, type FoundLine, findLines, type LogPosition } from '../../timeline/log_search.ts';
import { part, textElement } from './elements.ts';
import { unpacker } from './packs.ts';

const LINES_EACH_WAY = 150;
/** The colours `--series-1` and so on. */
const SOURCE_COLORS = 7;

export class LogView {
  readonly #box = part<HTMLDetailsElement>('logs');
  readonly #list = part('log-lines');
  readonly #filter = part<HTMLInputElement>('log-filter');
  readonly #source = part<HTMLSelectElement>('log-source');
  readonly #onlyNew = part<HTMLInputElement>('log-new');
  readonly #unpack = unpacker<LogRow>('logs');
  readonly #data: LogData;
  readonly #moments: readonly FoundLine[];
  readonly #onMove: (at: number) => void;
  #position: LogPosition = { at: 0, source: -1, line: 0 };
  #search: AbortController | undefined;

  /** @param onMove called when the reader goes to another time within the logs */
  constructor(data: LogData, moments: readonly RunMoment[], onMove: (at: number) => void) {
    this.#data = data;
    this.#onMove = onMove;
    const earlier = moments.filter(({ at }) => at <= data.end.at);
    this.#moments = [...earlier, data.end].map((moment, line) => ({ ...moment, source: -1, line, kind: 'moment' }));
    this.#box.addEventListener('input', () => this.#update());
    this.#box.addEventListener('toggle', () => this.#search ?? this.#update());
  }

  showMoment(at: number): void {
    this.#go({ at, source: -1, line: 0 });
  }

  /** Shows one line among all others, whatever the filter was. */
  showLine(at: number, file: string, line: number): void {
    this.#filter.value = '';
    this.#source.value = '';
    this.#onlyNew.checked = false;
    this.#go({ at, source: this.#data.sources.findIndex((each) => each.file === file), line });
  }

  #go(position: LogPosition): void {
    this.#position = position;
    this.#box.open = true;
    void this.#update();
  }

  async #update(): Promise<void> {
    this.#search?.abort();
    this.#search = new AbortController();
    const { signal } = this.#search;
    const search = {
      sources: this.#data.sources,
      query: { filter: this.#filter.value, source: this.#source.value, isOnlyNew: this.#onlyNew.checked },
      unpack: async (pack: Pack) => (signal.aborted ? [] : this.#unpack(pack)),
    };
    part('log-status').textContent = 'Searching…';
    const [before, after] = await Promise.all([
      findLines(search, this.#position, -1, LINES_EACH_WAY),
      findLines(search, this.#position, 1, LINES_EACH_WAY),
    ]);
    if (signal.aborted) return;
    const isEmpty = before.length + after.length === 0;
    part('log-status').textContent = isEmpty ? 'No line matches.' : `Around ${formatOffset(this.#position.at, 3)}`;
    this.#render(before, after);
  }

  #render(before: readonly FoundLine[], after: readonly FoundLine[]): void {
    const first = before[LINES_EACH_WAY - 1];
    const last = after[LINES_EACH_WAY - 1];
    const moments = this.#moments.filter(({ at }) => at >= (first?.at ?? at) && at <= (last?.at ?? at));
    const lines = [...before, ...after, ...moments].sort(comparePositions);
    const rows = lines.map((line) => this.#row(line));
    this.#list.replaceChildren(
      ...this.#pageButton('Earlier lines', first),
      ...rows,
      ...this.#pageButton('Later lines', last),
    );
    const here = rows.at(lines.findIndex((line) => comparePositions(line, this.#position) >= 0));
    here?.classList.add('here');
    this.#list.scrollTop = (here?.offsetTop ?? 0) - this.#list.clientHeight / 3;
  }

  #pageButton(text: string, to: LogPosition | undefined): HTMLElement[] {
    if (to === undefined) return [];
    const button = textElement('button', text);
    button.addEventListener('click', () => {
      this.#onMove(to.at);
      this.#go(to);
    });
    return [button];
  }

  #row({ at, source, line, text, kind }: FoundLine): HTMLElement {
    const log = this.#data.sources[source];
    const hasTime = at < this.#data.end.at;
    const time = textElement('time', hasTime ? formatOffset(at, 3) : '');
    const name = textElement('span', log?.name ?? 'Gameday', 'source');
    if (log !== undefined && kind !== 'gap') {
      name.style.color = `var(--series-${(source % SOURCE_COLORS) + 1})`;
      name.title = `${log.file}:${line}`;
      time.title = 'Show all lines around this one';
      time.addEventListener('click', () => {
        this.#onMove(at);
        this.showLine(at, log.file, line);
      });
    }
    const row = textElement('div', '', `log-line ${kind === 'new' && !hasTime ? 'line' : kind}`);
    row.append(time, name, textElement('span', text));
    return row;
  }
}
