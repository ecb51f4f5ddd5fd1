/** Follows a page of the manual as its reader would: finds its code blocks, runs them in a shell, and compares the output. */
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { marked, type Tokens } from 'marked';

const root = resolve(import.meta.dirname, '../..');

export interface Block {
  readonly language: string;
  /** `title="…"`: the file that it is, or changes. */
  readonly title: string | undefined;
  readonly text: string;
  /** Of a shell block: the output that the guide shows next. */
  readonly shown: readonly string[];
}

export function blocksOf(markdown: string): Block[] {
  const fenced = marked.lexer(markdown).filter((token): token is Tokens.Code => token.type === 'code');
  return fenced.map(({ lang = '', text }, index) => {
    const next = fenced[index + 1];
    return {
      language: lang.split(' ')[0]!,
      title: /title="([^"]+)"/.exec(lang)?.[1],
      text,
      shown: next?.lang === 'text' ? next.text.split('\n') : [],
    };
  });
}

/** A number with its unit, or a time such as `1 min 2 s`. */
const FIGURE = /\d(?:[\d,.:]*\d)?(?: ?(?:[µm]?s|min|h|days?)\b(?: \d+ (?:s|min|h)\b)?)?/g;
const IS_COUNT = /^\d+ (pass|fail|inconclusive)\b/;

/** Figures and the widths of columns differ from run to run. "0 of" and the counts of a verdict do not. */
function withoutFigures(line: string): string {
  return line
    .trimEnd()
    .replaceAll(/ +/g, ' ')
    .replaceAll(/(?<![\d,.])0 of/g, 'none of')
    .replaceAll(FIGURE, (figure, at: number, all: string) => (IS_COUNT.test(all.slice(at)) ? figure : '#'));
}

/** The lines have to be there in this order, others may be between them; `…` stands for anything within a line. */
export function missingLine(output: string, shown: readonly string[]): string | undefined {
  const lines = output.split('\n').map(withoutFigures);
  let from = 0;
  return shown.find((wanted) => {
    if (wanted === '') return false;
    const parts = withoutFigures(wanted)
      .split('…')
      .map((part) => RegExp.escape(part));
    const at = lines.findIndex((line, index) => index >= from && new RegExp(`^${parts.join('.*')}$`).test(line));
    from = at + 1;
    return at < 0;
  });
}

/** The exit code that goes with the verdict that a page shows. */
function exitCodeOf(shown: readonly string[]): number {
  if (shown.some((line) => line.startsWith('✘ FAIL'))) return 1;
  return shown.some((line) => line.startsWith('? INCONCLUSIVE')) ? 3 : 0;
}

/** Replaces, exactly once, the lines without `+` by the lines without `-`. */
function changed(text: string, diff: string): string {
  const side = (sign: '+' | '-') =>
    diff
      .split('\n')
      .filter((line) => !line.startsWith(sign))
      .map((line) => `${line.slice(1)}\n`)
      .join('');
  const before = side('+');
  if (text.split(before).length !== 2) throw new Error(`these lines are not exactly once in the file:\n${before}`);
  return text.replace(before, () => side('-'));
}

/** A person's machine: a home directory, a shell that keeps its working directory, a place of its own for what npm installs globally. */
export class Reader {
  #home: string | undefined;
  #directory = root;

  /** It is made at its first use, because nothing removes that of tests that are skipped. */
  get home(): string {
    this.#home ??= realpathSync(mkdtempSync(join(tmpdir(), 'gameday-guide-')));
    return this.#home;
  }

  write(title: string, text: string): void {
    const file = join(this.#directory, title);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }

  read(title: string): string {
    return readFileSync(join(this.#directory, title), 'utf8');
  }

  /** Writes or changes the file of each block with a title, and runs the `bash` blocks. */
  async follow(blocks: readonly Block[]): Promise<void> {
    for (const { language, title, text, shown } of blocks) {
      if (title !== undefined) this.write(title, language === 'diff' ? changed(this.read(title), text) : `${text}\n`);
      if (language === 'bash') await this.expect(text, shown);
    }
  }

  /** Throws unless the commands print these lines, and end with the exit code of the verdict among them. */
  async expect(commands: string, shown: readonly string[] = []): Promise<void> {
    if (this.#home === undefined) await this.run('npm install -g .\ncd ~');
    const { code, output } = await this.run(commands);
    const missing = missingLine(output, shown);
    if (code !== exitCodeOf(shown)) throw new Error(`ended with ${code}:\n${commands}\n${output}`);
    if (missing !== undefined) throw new Error(`the output lacks the line "${missing}":\n${commands}\n${output}`);
  }

  /** Stops at the first command that fails. */
  async run(commands: string): Promise<{ readonly code: number | null; readonly output: string }> {
    const place = join(this.home, '.directory');
    const script = `set -e\nexec 2>&1\ntrap 'pwd > ${place}' EXIT\n${commands}`;
    const child = spawn('bash', ['-c', script], { cwd: this.#directory, env: this.#environment() });
    let output = '';
    child.stdout.on('data', (text) => {
      output += text;
    });
    const code = await new Promise<number | null>((done) => child.once('close', done));
    this.#directory = readFileSync(place, 'utf8').trim();
    return { code, output };
  }

  async remove(): Promise<void> {
    if (this.#home === undefined) return;
    await this.run('gameday down --all');
    rmSync(this.#home, { recursive: true, force: true });
  }

  #environment(): NodeJS.ProcessEnv {
    const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
    return {
      ...process.env,
      HOME: this.home,
      XDG_CACHE_HOME: cache,
      DOCKER_CONFIG: process.env.DOCKER_CONFIG ?? join(homedir(), '.docker'),
      npm_command: undefined,
      GAMEDAY_DIRECTORY: undefined,
      GIT_AUTHOR_NAME: 'Reader',
      GIT_COMMITTER_NAME: 'Reader',
      EMAIL: 'reader@example.org',
      npm_config_userconfig: process.env.npm_config_userconfig ?? join(homedir(), '.npmrc'),
      npm_config_prefix: join(this.home, 'npm'),
      PATH: `${join(this.home, 'npm/bin')}:${process.env.PATH}`,
    };
  }
}
