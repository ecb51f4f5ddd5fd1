/** What Gameday's own runbooks must keep to, so that their drills see every command, and their remedies exist. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import type { Command } from 'commander';
import { marked } from 'marked';
import { parseSteps } from '../../drill/runbook/steps.ts';
import { PROJECT_ROOT as root } from '../../inputs/project.ts';
import type { Cli } from '../cli/flags.ts';
import { createTerminal } from '../cli/terminal.ts';
import { createProgram } from '../program.ts';

/** Programs that a drill cannot run: they change something, need root or a terminal, or are missing on most machines. */
const NOT_DRILLED =
  /^(gameday|kubectl|nats|node services|top|renice|ionice|iostat|pidstat|dmesg|timeout \d+ strace|journalctl|timedatectl|chronyc) ?/;
const DRILLED = /^(curl|jq|ps|pgrep|tail|grep|df|du|for|stress_node) /;

const files = globSync(['docs/runbooks/*.md', 'examples/*/runbooks/*.md'], { cwd: root });
const nowhere = { write: () => true };
const cli = { version: '', root, workingDirectory: root, terminal: createTerminal(nowhere, nowhere, {}) };
const program = await createProgram(cli as Cli);
const flagsOfNodes = globSync(['services/**/{flags,config,main}.ts', 'services/kit/node_settings.ts'], { cwd: root })
  .map((file) => readFileSync(join(root, file), 'utf8'))
  .join('\n');

function inlineCodeOf(markdown: string): string[] {
  const found: string[] = [];
  marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'codespan') found.push(token.text);
  });
  return found;
}

/** The words of a command of Gameday that its command line does not know. */
function unknownWords(line: string): string[] {
  let command: Command = program;
  const unknown: string[] = [];
  for (const word of line.split(' ').slice(1)) {
    const below = command.commands.find((each) => each.name() === word);
    if (below !== undefined) command = below;
    else if (word.startsWith('--') ? !command.options.some(({ long }) => long === word) : command.commands.length > 0)
      unknown.push(word);
  }
  return unknown;
}

describe.each(files)('%s', (file) => {
  const runbook = readFileSync(join(root, file), 'utf8');
  const steps = parseSteps(runbook);
  const inline = inlineCodeOf(runbook);

  test('its drill runs all that it can', () => {
    expect(steps.mistakes).toEqual([]);
    const diagnosis = parseSteps(runbook.replace(/^## Mitigation\n.*?(?=^## )/ms, ''));
    const commands = [...diagnosis.unmarked, ...inline].filter((text) => DRILLED.test(text));
    expect(commands).toEqual([]);
    expect(inline.filter((text) => NOT_DRILLED.test(text) && !text.startsWith('gameday') && text !== 'nats')).toEqual(
      [],
    );
  });

  test('it names no fixed address, and no program that is not installed', () => {
    expect(runbook).not.toMatch(/127\.0\.0\.1|localhost|\b(stress|counter|graph|avalanche)_node -/);
  });

  test('its commands and flags exist', () => {
    const own = [...steps.unmarked, ...inline].filter((text) => text.startsWith('gameday '));
    expect(own.flatMap(unknownWords)).toEqual([]);
    if (file.startsWith('examples/')) return;
    const flags = inline.flatMap((text) => /^--[a-z-]+(?= |$)/.exec(text) ?? []);
    const isOfNodes = (flag: string) =>
      new RegExp(`\\b${flag.slice(2).replaceAll(/-(.)/g, (_, letter) => letter.toUpperCase())}: `).test(flagsOfNodes);
    const ofGameday = (command: Command): unknown[] => [
      ...command.options.map(({ long }) => long),
      ...command.commands.flatMap(ofGameday),
    ];
    expect(flags.filter((flag) => !isOfNodes(flag) && !ofGameday(program).includes(flag))).toEqual([]);
  });
});

test('a command can be wrong', () => {
  expect(unknownWords('gameday fault mend --sistem kv')).toEqual(['mend', '--sistem', 'kv']);
});
