/** Writes `issue.md`: the text for the system's issue tracker. Its input has no secrets any more. Pure. */

import { counted } from '../../basics/counted.ts';
import { asCodeBlock, asWritten } from '../../basics/markdown_text.ts';
import { printableLine } from '../../basics/printable.ts';
import { FAULTS } from '../model/fault_kinds.ts';
import { memberLabels } from '../model/members.ts';
import { describeFaultRecord, type RunRecord } from '../model/record.ts';
import { shellWord } from '../model/shell_word.ts';
import type { StartedCommand } from '../programs/process/started_commands.ts';
import { environmentFacts, formatLoad, loadName, loadStart, setupFacts, similarText } from '../report/index.ts';
import { type Failure, titleOf } from './failure.ts';
import { repetitionOf } from './repeat.ts';
import type { Setup } from './setup.ts';

/** GitHub takes 65,536 characters for an issue, so lists and commands are cut. */
const ITEMS_MAX = 20;
const COMMANDS_LENGTH_MAX = 25_000;
const LINE_LENGTH_MAX = 400;

const WORKLOADS: Readonly<Record<string, string>> = {
  set: 'Each write has a new key, and nothing is deleted.',
  register: 'Clients read and write a few shared keys.',
  'list-append': 'Each transaction reads lists, and appends unique values to them.',
  log: 'Clients append unique messages.',
  queue: 'Clients append unique messages, and take them.',
  bank: 'Clients transfer money between accounts, and read all balances at once.',
};

export interface IssueInput {
  readonly record: RunRecord;
  readonly failures: readonly Failure[];
  readonly setup: Setup | undefined;
  /** Sentences on what the bundle lacks. */
  readonly omissions: readonly string[];
  /** The paths of the bundle's files. */
  readonly files: readonly string[];
}

export function issueText({ record, failures, setup, omissions, files }: IssueInput): string {
  const seen = failures.map(({ seen, examples }) =>
    [prose(seen), ...examples.map((text) => `  - ${prose(text)}`)].join('\n'),
  );
  const release = record.release === undefined ? [] : [[record.system, record.release]];
  const versions = [...release, ...setupFacts(record), ...environmentFacts(record)];
  const sections = {
    'What happened': [list(seen), 'Times count from the start of the load.'],
    Expected: [list([...new Set(failures.map(({ expected }) => prose(expected)))])],
    'Scenario notes': notes(setup),
    Steps: [
      steps(record)
        .map((step, index) => `${index + 1}. ${prose(step)}`)
        .join('\n'),
    ],
    'Log lines': logLines(record),
    'Repeat it': repetition(record, setup),
    'Versions and settings': [list(versions.map(([name, value]) => prose(`${name}: ${value}`)))],
    'Command lines and configuration': commandLines(setup?.commands ?? []),
    'Left out': [list(omissions.map(prose))],
    'Attached files': [list(attachments(files))],
  };
  const body = Object.entries(sections).flatMap(([title, blocks]) =>
    blocks.length === 0 ? [] : [`## ${title}`, ...blocks],
  );
  return `${[`# ${prose(titleOf(record, failures[0]!))}`, ...body].join('\n\n')}\n`;
}

/** Escapes a sentence, and keeps what it has in backticks as code. */
function prose(text: string): string {
  const parts = text.split(/(?<=^|\s)(`[^`\n]+`[.,:;]?)(?=\s|$)/);
  return parts
    .map((part, index) => (index % 2 === 1 ? printableLine(part) : asWritten(part)))
    .filter(Boolean)
    .join(' ');
}

function list(items: readonly string[]): string {
  const more = items.length > ITEMS_MAX ? [`and ${items.length - ITEMS_MAX} more`] : [];
  return [...items.slice(0, ITEMS_MAX), ...more].map((item) => `- ${item}`).join('\n');
}

function code(lines: readonly string[]): string {
  return asCodeBlock(lines.join('\n'));
}

function timeText(record: RunRecord, at: number): string {
  const seconds = (at - loadStart(record)) / 1000;
  return `${seconds < 0 ? '' : '+'}${seconds.toFixed(1)} s`;
}

/** The comment at the top of the scenario, where its author says what is known of the cause. */
function notes(setup: Setup | undefined): string[] {
  const comment = /^(#.*\n)+/.exec(setup?.files[setup.scenario ?? '']?.text ?? '')?.[0] ?? '';
  const text = comment.replaceAll(/^#( yaml-language-server:.*| *)/gm, '');
  return text.split(/\n\s*\n/).flatMap((paragraph) => prose(paragraph.trim().replaceAll('\n', ' ')) || []);
}

function steps(record: RunRecord): string[] {
  const { scenario, system, faults, checkers } = record;
  if (record.observed !== undefined) return ['Evaluate the alert rules on the stored metrics of the running system.'];
  const nodes = `${counted(scenario.nodes, 'node')} of ${system}`;
  const start =
    record.backend === 'elsewhere' ? `Use ${nodes}, already running.` : `Start ${nodes} (${record.backend}).`;
  if (record.load === null) return [start];
  const events = faults
    .flatMap((fault) => [
      {
        at: fault.injectedAt,
        text: `inject the fault "${fault.name}": ${describeFaultRecord(fault, memberLabels(record))}${fault.effect ? `. Effect: ${fault.effect}` : ''}`,
      },
      {
        at: FAULTS[fault.kind].needsNoHeal ? undefined : fault.healedAt,
        text: `end the fault "${fault.name}"${FAULTS[fault.kind].restartsNode ? ', which restarts its targets' : ''}`,
      },
    ])
    .filter(({ at }) => at !== undefined)
    .sort((a, b) => a.at! - b.at!);
  const more = events.length - ITEMS_MAX;
  return [
    start,
    `Send load with k6: ${loadName(scenario.load)}, ${formatLoad(scenario.load)}. ${WORKLOADS[scenario.load.workload ?? ''] ?? ''}`,
    ...events.slice(0, ITEMS_MAX).map(({ at, text }) => `At ${timeText(record, at!)}, ${text}.`),
    ...(more > 0 ? [`Continue with ${counted(more, 'more such step')}, which the report shows.`] : []),
    ...(checkers === undefined
      ? []
      : [
          `After the load, compare the stored data with what the clients were told${checkers.finalReads ? `: ${checkers.finalReads}` : ''}.`,
        ]),
  ];
}

function logLines(record: RunRecord): string[] {
  const clues = (record.clues ?? []).slice(0, ITEMS_MAX).toSorted((a, b) => a.at - b.at);
  if (clues.length === 0) return [];
  const lines = clues.map(
    (clue) =>
      `${timeText(record, clue.at)}  run/${clue.file}:${clue.line}  ${clue.text.slice(0, LINE_LENGTH_MAX)}${similarText(clue)}`,
  );
  return ['These lines are new around the failure:', code(lines)];
}

function repetition(record: RunRecord, setup: Setup | undefined): string[] {
  const commands = repetitionOf(record, setup);
  if (commands === undefined) return [];
  const needsRoot = record.faults.some(({ kind }) => FAULTS[kind].needsOwnDisk);
  return [
    prose(
      `Install Gameday ${record.gamedayVersion} or later, the tool that made this test. Then, in the attached folder${needsRoot ? ', as root on Linux for the disk faults' : ''}:`,
    ),
    code(['sh repeat.sh']),
    'That runs the following in `project/`. Timing differs from run to run, so a rare failure may take several tries.',
    code([...commands.install, commands.run]),
  ];
}

function commandLines(commands: readonly StartedCommand[]): string[] {
  const blocks: string[] = [];
  let length = 0;
  for (const command of commands) {
    const block = commandText(command);
    length += block.length;
    if (length > COMMANDS_LENGTH_MAX) return [...blocks, `\`commands.json\` has all ${commands.length} commands.`];
    blocks.push(block);
  }
  return blocks;
}

function commandText({ name, image, words, environment, files = {} }: StartedCommand): string {
  const variables = Object.entries(environment).map(([variable, value = '']) => `${variable}=${shellWord(value)} \\`);
  return [
    `### ${prose(name)}`,
    ...(image === undefined ? [] : [prose(`Image: \`${image}\``)]),
    code([...variables, words.map(shellWord).join(' ')]),
    ...Object.entries(files).flatMap(([file, text]) => [prose(`\`${file}\`:`), code([text.trimEnd()])]),
  ].join('\n\n');
}

function attachments(files: readonly string[]): string[] {
  const described = {
    'run/report.html': 'the timeline with faults, operations and logs; it needs only a browser',
    'run/marked-operations.ndjson': 'the operations behind the findings',
    'run/history/': 'what each client sent and saw',
    'run/logs/': 'the output of all processes',
    'run/nodes/': "the nodes' data directories at the end of the run",
    'run/run.json': 'all results, as JSON',
    'project/': 'the scenario, and the files that it needs, such as the code of the clients',
  };
  return Object.entries(described)
    .filter(([path]) => files.some((file) => file.startsWith(path)))
    .map(([path, what]) => `\`${path}\`: ${what}`);
}
