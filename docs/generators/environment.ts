/** docs/reference/environment.md */
import { VARIABLE_GROUPS, VARIABLES } from '../../orchestrator/model/environment.ts';
import { code, page, table } from './markdown.ts';

export function environmentPage(): string {
  const groups = Object.entries(VARIABLE_GROUPS).filter(([group]) => group !== 'internal');
  const sections = groups.flatMap(([group, heading]) => {
    const rows = VARIABLES.filter((variable) => variable.group === group).map(({ names, meaning }) => [
      names.map(code).join(', '),
      meaning,
    ]);
    return [`## ${heading}`, table(['Variable', 'Meaning'], rows)];
  });
  return page('Environment variables', 'orchestrator/model/environment.ts', [
    'A run on one machine needs none of these. Any other variable that begins with `GAMEDAY_` is internal and may change.',
    ...sections,
  ]);
}
