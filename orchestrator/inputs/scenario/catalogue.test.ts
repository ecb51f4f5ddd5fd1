import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from '@jest/globals';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { ScenarioCatalogue } from './catalogue.ts';

describe('a word on the command line', () => {
  const root = folderForEachTest();
  let catalogue: ScenarioCatalogue;
  beforeEach(() => {
    for (const name of ['kv/leader-kill', 'kv/smoke', 'counter/steady', 'kv/drills/disk']) {
      mkdirSync(join(root, 'scenarios', name, '..'), { recursive: true });
      const [system, ...words] = name.split('/');
      const id = [system, ...words].join('-');
      writeFileSync(join(root, 'scenarios', `${name}.yaml`), `id: ${id}\ntitle: T\nsystem: ${system}\n`);
    }
    catalogue = new ScenarioCatalogue(root);
  });

  const names = (...words: string[]) => catalogue.find(words, root).map((entry) => entry.name);

  test('is looked up without reading the files again', () => {
    catalogue.list();
    writeFileSync(join(root, 'scenarios/kv/smoke.yaml'), 'id: changed');
    expect(names('kv-smoke')).toEqual(['kv/smoke']);
  });

  test.each([
    ['kv/leader-kill', ['kv/leader-kill']],
    ['kv-leader-kill', ['kv/leader-kill']],
    ['scenarios/kv/smoke.yaml', ['kv/smoke']],
    ['kv', ['kv/leader-kill', 'kv/smoke']],
    ['all', ['counter/steady', 'kv/leader-kill', 'kv/smoke']],
    ['kv/drills', ['kv/drills/disk']],
    ['kv/drills/disk', ['kv/drills/disk']],
    ['kv-drills-disk', ['kv/drills/disk']],
  ])('%s', (word, expected) => expect(names(word)).toEqual(expected));

  test('a file of the home has a name that stands for it alone', () => {
    const named = catalogue.list().map(({ file }) => catalogue.nameOf(file));
    expect(named).toEqual(catalogue.list().map(({ name }) => name));
    expect(catalogue.nameOf('/elsewhere/mine.yaml')).toBeUndefined();
    expect(catalogue.nameOf('scenarios/kv.yaml')).toBeUndefined();
  });

  test.each([
    ['an escape', 'id: "\\x6dine"', 'mine'],
    ['a line break', 'id: my\n  own', 'my own'],
    ['a doubled quote', "id: 'it''s'", "it's"],
  ])('finds an id that is written with %s', (_, text, id) => {
    writeFileSync(join(root, 'scenarios/kv/smoke.yaml'), text);
    expect(names(id)).toEqual(['kv/smoke']);
  });

  test("that is one file's name and another's id is refused, but a mention is no id", () => {
    writeFileSync(join(root, 'scenarios/soak.yaml'), 'id: long');
    writeFileSync(join(root, 'scenarios/kv/smoke.yaml'), 'id: soak # unlike counter-steady');
    expect(() => names('soak')).toThrow('is the name of scenarios/soak.yaml and scenarios/kv/smoke.yaml');
    expect(names('counter-steady')).toEqual(['counter/steady']);
  });

  test('names files down to two folders, and no hidden ones', () => {
    for (const name of ['top.yml', 'kv/drills/deeper/no.yaml', '.hidden/no.yaml', 'kv/.no.yaml']) {
      mkdirSync(join(root, 'scenarios', name, '..'), { recursive: true });
      writeFileSync(join(root, 'scenarios', name), '');
    }
    const listed = catalogue.list().map(({ name }) => name);
    expect(listed).toEqual(['top', 'counter/steady', 'kv/leader-kill', 'kv/smoke', 'kv/drills/disk']);
  });

  test('follows links, but not into packages', () => {
    mkdirSync(join(root, 'scenarios/node_modules'));
    mkdirSync(join(root, 'elsewhere'));
    for (const name of ['scenarios/node_modules/no.yaml', 'elsewhere/far.yaml']) writeFileSync(join(root, name), '');
    const links = { linked: '../elsewhere', 'kv/alias.yaml': 'smoke.yaml', 'lost.yaml': 'nowhere', 'kv/circle': '..' };
    for (const [name, target] of Object.entries(links)) symlinkSync(target, join(root, 'scenarios', name));
    expect(names('all')).toEqual(['counter/steady', 'kv/alias', 'kv/leader-kill', 'kv/smoke', 'linked/far']);
  });

  test("`all` leaves out the folder `scale` of Gameday's own systems, but not a user's", () => {
    mkdirSync(join(root, 'scenarios/kv/scale'));
    writeFileSync(join(root, 'scenarios/kv/scale/large.yaml'), '');
    expect(names('all')).toContain('kv/scale/large');
    const own = new ScenarioCatalogue(PROJECT_ROOT);
    expect(own.filesOf('all', root)).not.toContain(own.filesOf('avalanche/scale', root)[0]);
  });

  test('several words name each scenario once', () => {
    expect(names('kv/smoke', 'kv')).toEqual(['kv/smoke', 'kv/leader-kill']);
  });

  test('one file that cannot be read hides no other', () => {
    writeFileSync(join(root, 'scenarios/kv/alias.yaml'), 'title: *nothing\n');
    mkdirSync(join(root, 'scenarios/kv/directory.yaml'));
    expect(catalogue.list().map(({ name }) => name)).toContain('kv/smoke');
    expect(names('kv/alias')).toEqual(['kv/alias']);
  });

  test('a file outside of the project keeps its path', () => {
    const project = join(root, 'project');
    mkdirSync(project);
    const file = join(root, 'mine.yaml');
    writeFileSync(file, 'id: mine\n');
    expect(new ScenarioCatalogue(project).find([file], root)[0]).toMatchObject({ file, id: 'mine' });
  });

  test.each([
    ['kv/leader-kil', 'unknown scenario "kv/leader-kil" — did you mean "kv/leader-kill"?'],
    ['conter', 'did you mean "counter"?'],
    ['nothing/like/it/at/all', 'unknown scenario "nothing/like/it/at/all"'],
    ['missing.yaml', 'the scenario file missing.yaml does not exist'],
  ])('%s is unknown', (word, message) => expect(() => names(word)).toThrow(message));
});
