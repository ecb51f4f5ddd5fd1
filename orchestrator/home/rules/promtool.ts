/**
 * What Prometheus says of rules: its promtool reads them, all at once however many there are. It knows every function of PromQL and of templates,
 * and the version is that of the Prometheus that will judge.
 */
import { execFile } from 'node:child_process';
import { locate } from '../../../tools/locate.ts';
import { thisMachine } from '../../../tools/surroundings.ts';
import { type Problem, suggestion } from '../../model/problems.ts';
import { type FileGroup, type RuleFile, rulesYaml } from './file.ts';

/** `group "3", rule 2, "KvNoLeader": could not parse …`; groups are sent with their number as their name. */
const REFUSAL = /group "(\d+)", rule (\d+), ".*?": (.*)$/gm;
const OF_A_RULE = /^[\d: ]*group "/;
/** What templates know by itself. */
const VARIABLES = ['$labels', '$value', '$externalLabels', '$externalURL'];

/** Its path; undefined as long as it has not been obtained. */
export async function promtool(): Promise<string | undefined> {
  return (await locate('promtool', thisMachine())).tool?.path;
}

/** All that it refuses; undefined as long as no promtool has been obtained: then a run's Prometheus refuses it. */
export async function refusedByPrometheus(files: readonly RuleFile[]): Promise<Problem[] | undefined> {
  const program = await promtool();
  if (program === undefined) return undefined;
  const unread = await refusedFiles(program, files);
  const ofRules = await refusedRules(program, files);
  if (Array.isArray(ofRules)) return [...unread, ...ofRules];
  // It read none of them, because of some.
  const others = files.filter(({ name }) => unread.every(({ file }) => file !== name));
  const alone = others.map(async (file) => {
    const refused = await refusedRules(program, [file]);
    return Array.isArray(refused) ? refused : [refusal(file.name, refused)];
  });
  return [...unread, ...(await Promise.all(alone)).flat()];
}

/** Files that its reader of YAML, which is another one than ours, does not take. */
async function refusedFiles(program: string, files: readonly RuleFile[]): Promise<Problem[]> {
  const stored = files.flatMap(({ name, path, areResources, problems }) => {
    const isRead = !areResources && problems.every(({ severity }) => severity === 'warning');
    return isRead && path !== undefined ? [{ name, path }] : [];
  });
  if (stored.length === 0) return [];
  const output = await answer(
    program,
    stored.map(({ path }) => path),
  );
  return stored.flatMap(({ name, path }) => {
    const [, message] = output.split(`\n${path}: `);
    return message === undefined || OF_A_RULE.test(message) ? [] : [refusal(name, message)];
  });
}

/** `yaml: line 7: found a tab character …`, or `yaml: unmarshal errors:` and such lines. */
function refusal(file: string, output: string): Problem {
  const [, line = '1', reason = ''] = /^(?:yaml: )?(?:unmarshal errors:\s+)?(?:line (\d+): )?(.*)/.exec(output)!;
  // As it sees UTF-16 without a byte order mark.
  const advice = reason.startsWith('control characters') ? ': save the file as UTF-8' : '';
  const message = `Prometheus cannot read it: ${reason}${advice}`;
  return { severity: 'error', file, line: Number(line), column: 1, message };
}

/** Mistakes in expressions, labels and templates; or the reason for which it read none of the rules. */
async function refusedRules(program: string, files: readonly RuleFile[]): Promise<Problem[] | string> {
  const groups = files.flatMap((file) => file.groups.map((group) => ({ file, group })));
  const input = rulesYaml({ groups: groups.map(({ group }, index) => numbered(group, index)) });
  const output = await answer(program, [], input);
  const refused = [...output.matchAll(REFUSAL)].map(([, index, number, message]): Problem => {
    const { file, group } = groups[Number(index)]!;
    const rule = group.rules[Number(number) - 1]!;
    return { severity: 'error', ...file.at(rule), message: `${rule.alert || rule.record}: ${plain(message!)}` };
  });
  return refused.length > 0 || output.includes('SUCCESS') ? refused : output.split('FAILED:\n').at(-1)!;
}

/** With the group's labels at each rule, where a mistake in them has a place. */
function numbered({ labels, rules, ...group }: FileGroup, index: number): FileGroup {
  const labelled = rules.map((rule) => ({ ...rule, labels: { ...labels, ...rule.labels } }));
  return { ...group, name: `${index}`, rules: labelled };
}

function answer(program: string, files: readonly string[], input = ''): Promise<string> {
  return new Promise((resolve) => {
    // It ends with 1 where it refuses something.
    const words = ['check', 'rules', '--lint=none', ...files];
    const child = execFile(program, words, { maxBuffer: Number.POSITIVE_INFINITY }, (_error, stdout, stderr) =>
      resolve(`${stdout}\n${stderr}`),
    );
    // One that does not read to the end has said why.
    child.stdin!.on('error', () => undefined).end(input);
  });
}

function plain(message: string): string {
  const text = message.replace(/template: \S+?:\d+(:\d+)?: /, '').replace('parse error: ', '');
  const [, variable] = /undefined variable "(\$\w+)"/.exec(text) ?? [];
  return variable === undefined ? text : text + suggestion(variable, VARIABLES);
}
