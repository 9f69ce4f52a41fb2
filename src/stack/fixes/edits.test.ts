// The single edits from which fixes are made.
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { say } from '../checks/file-problem';
import { StackView } from '../checks/stack-view';
import { readAsTemplate } from '../compose/placeholders';
import { standInFor } from '../compose/unknown';
import { SourceDocument } from '../yaml/source';
import { aliasFixes } from './container-names';
import { replacementFix } from './fix';
import { labelFix, moveRouteLabels, namePortLabel, setPair } from './labels';
import { addAlias, joinNetwork, renameNetwork } from './networks';
import { retypeValue } from './retype';
import { findMeantName, renameRouterIn } from './routers';
import { loadTexts } from './testing/stacks';
import { findTranslation, translationFixes } from './translations';
import { YamlEditor } from './yaml/editor';

const service = ['services', 'web'];
const labels = [...service, 'labels'];
const web = (body: string, rest = '') => `services:\n  web: {${body}}\n${rest}`;
const viewOf = (...texts: string[]) => new StackView(loadTexts(...texts), 'shop');

function edit(text: string, change: (yaml: YamlEditor, view: StackView) => unknown): string {
  const yaml = new YamlEditor(new SourceDocument(text));
  change(yaml, viewOf(text));
  return yaml.text();
}
const expectSame = (text: string, wanted: string) => expect(parse(text)).toEqual(parse(wanted));

describe('labels', () => {
  it.each([
    ['{a: x}', '{a: new}'],
    ['[a=x, b=x]', '[a=new, b=x]'],
    ['[b=x]', '[b=x, a=new]'],
  ])('a pair turns %s into %s', (before, after) => {
    expectSame(
      edit(web(`labels: ${before}`), (yaml) => setPair(yaml, labels, 'a', 'new')),
      web(`labels: ${after}`),
    );
  });

  it('a fix never writes the placeholder of an unset variable', () => {
    const editsFor = (key: string) => labelFix(viewOf(web('labels: [a=x]')), labels, key, 'x').steps.length;
    expect([editsFor('b'), editsFor(standInFor('KEY'))]).toEqual([1, 0]);
  });

  it.each([
    ['labels: []', 'labels: []'],
    ['labels: {traefik.enable: true}', 'deploy: {labels: {traefik.enable: true}}'],
    ['labels: {caddy: x, own: x}', 'labels: {own: x}, deploy: {labels: {caddy: x}}'],
    ['labels: [caddy=x, own=x]', 'labels: [own=x], deploy: {labels: [caddy=x]}'],
    ['labels: [caddy=x, caddy.a=x], deploy: {labels: [caddy=z]}', 'deploy: {labels: [caddy=z, caddy.a=x]}'],
  ])('a move turns {%s} into {%s}', (before, after) => {
    expectSame(
      edit(web(before), (yaml) => moveRouteLabels(yaml, service)),
      web(after),
    );
  });

  it.each([
    [{ 'traefik.http.routers.other.service': 'far' }, 'web'],
    [{ 'traefik.http.routers.web.service': 'own' }, 'own'],
    [{ 'traefik.http.routers.web.service': 'api@internal' }, 'web'],
  ])('with %j, the port belongs to %s', (more, name) => {
    const all = readTraefikLabels({ 'traefik.http.routers.web.rule': 'x', ...more });
    expect(namePortLabel(all, all[0]!)).toBe(`traefik.http.services.${name}.loadbalancer.server.port`);
  });
});

describe('routers', () => {
  it.each([
    ['R.a.rule=a R.b.rule=a M.a.x=a own=a', 'R.z.rule=a R.b.rule=a M.a.x=a own=a'],
    ['R.a.service=a S.a.x=a R.b.service=a', 'R.z.service=z S.z.x=a R.b.service=z'],
    ['R.a.service=a S.b.x=a', 'R.z.service=a S.b.x=a'],
    [
      'R.a.service=a@file R.b.service=ab R.a.middlewares=a S.a.x=a',
      'R.z.service=a@file R.b.service=ab R.z.middlewares=a S.z.x=a',
    ],
  ])('a renaming turns %s into %s', (before, after) => {
    const sections = { R: 'routers', S: 'services', M: 'middlewares' };
    const list = (text: string) => text.replace(/[RSM]/g, (kind) => `traefik.http.${sections[kind as 'R']}`).split(' ');
    const mapping = (text: string) => Object.fromEntries(list(text).map((pair) => pair.split('=')));

    for (const form of [list, mapping]) {
      const file = (text: string) => web(`labels: ${JSON.stringify(form(text))}`);
      expectSame(
        edit(file(before), (yaml) => renameRouterIn(yaml, labels, { from: 'a', to: 'z' })),
        file(after),
      );
    }
  });

  it('only an entry point has another usual name', () => {
    expect(findMeantName({ kind: 'entrypoints', name: 'http', provider: undefined, offset: 0 }, ['web'])).toBe('web');
    expect(findMeantName({ kind: 'services', name: 'http', provider: undefined, offset: 0 }, ['web'])).toBeUndefined();
  });
});

describe('networks', () => {
  it.each([
    ['[a]', '{a: {external: true}}', '[z]', '{z: {external: true}}'],
    ['{a: null}', '{a: {external: true}}', '{z: null}', '{z: {external: true}}'],
    ['[a, z]', '{a: {}, z: {}}', '[z]', '{z: {}}'],
    ['[a]', '{a: {external: true, name: x}}', '[a]', '{a: {external: true, name: z}}'],
  ])('a renaming changes %s and %s', (joined, declared, newJoined, newDeclared) => {
    const file = (own: string, all: string) => web(`networks: ${own}`, `networks: ${all}`);
    expectSame(
      edit(file(joined, declared), (yaml, view) => renameNetwork(yaml, view, 'a', 'z')),
      file(newJoined, newDeclared),
    );
  });

  it('a mapping stays one, with its aliases', () => {
    const text = edit(web('networks: {a: {aliases: [$OLD]}}'), (yaml, view) => {
      addAlias(yaml, view, 'web', 'new');
      joinNetwork(yaml, view, { service: 'web', network: 'b' });
    });
    expectSame(text, web('networks: {a: {aliases: [$OLD, new]}, b: null}'));
  });

  it('a container’s name becomes an alias in the file with the networks, if it can', () => {
    const named = web('container_name: site');

    expect(aliasFixes(viewOf(named, web('networks: [a]')), 'web')).toMatchObject([{ steps: [{ file: '1.yml' }] }]);
    expect(aliasFixes(viewOf(`${named}  site: {}`), 'web')).toEqual([]);
    expect(aliasFixes(viewOf(web('container_name: site, networks: [$NET]')), 'web')[0]?.steps).toEqual([]);
  });
});

describe('values', () => {
  it.each([
    ['user', 5, 'string', '5'],
    ['init', 'true', 'boolean', true],
    ['init', 'false', 'boolean', false],
    ['size', '1kb', 'integer', 1024],
    ['mode', '440', 'number', 0o440],
    ['target', '440', 'integer', 440],
    ['init', 'maybe', 'boolean', undefined],
    ['ports', '80', 'list', undefined],
    ['user', { a: 1 }, 'string', undefined],
    ['user', undefined, 'string', undefined],
  ])('%s: %j as a %s is %j', (key, given, type, value) => {
    const wanted = value === undefined ? undefined : { value, keepsMeaning: true };
    expect(retypeValue([key], given, `must be a ${type}`)).toEqual(wanted);
  });

  it.each([
    ['restart', 'on-failure:3', { condition: 'on-failure', max_attempts: 3 }],
    ['restart', 'often', undefined],
    ['tmpfs', '/a:size=half', [{ type: 'tmpfs', target: '/a' }]],
    ['tmpfs', '$MOUNT', undefined],
    ['cpus', null, undefined],
    ['cpus', undefined, undefined],
    ['cpus', { a: 1 }, undefined],
  ])('%s: %j is translated to %j', (key, given, value) => {
    expect(findTranslation(key, given)?.value).toEqual(value);
  });

  it('a translation raises the version only of a single file', () => {
    const old = web('pids_limit: 5', 'version: "3.7"');
    const count = (...texts: string[]) => translationFixes(viewOf(...texts), [...service, 'pids_limit']).length;
    expect([count(old), count(old, web('', 'version: "3.7"'))]).toEqual([1, 0]);
  });

  it('a replacement keeps a variable', () => {
    const count = (value: string) =>
      replacementFix(viewOf(web('user: $ME')), [...service, 'user'], say('{0}', ''), value).steps.length;
    expect([count('me'), count('$YOU')]).toEqual([0, 1]);
  });
});

describe('the text', () => {
  it.each<[string, (yaml: YamlEditor) => void, string]>([
    ['a: 1\n', (yaml) => yaml.set(['mode'], 0o440), 'a: 1\nmode: 0440\n'],
    ['a: 1\n', (yaml) => yaml.set(['mode'], 0), 'a: 1\nmode: 0\n'],
    ['a: [b]\n', (yaml) => yaml.append(['a'], 'c?d'), 'a: [b, "c?d"]\n'],
    ["a: ['b']\n", (yaml) => yaml.append(['a'], 'c'), "a: ['b', 'c']\n"],
    ['a:\n', (yaml) => yaml.append(['a'], 'c'), 'a:\n  - c\n'],
    ['a: &k b\n*k : 1\n', (yaml) => yaml.set(['b'], 2), 'a: &k b\n*k : 2\n'],
    ['a: 1\nb: 2\n', (yaml) => yaml.move(['a'], ['b']), 'a: 1\nb: 2\n'],
  ])('%j keeps its style', (before, change, after) => {
    expect(edit(before, change)).toBe(after);
  });

  it('never gets the variable that stands for a template’s placeholder', () => {
    const yaml = new YamlEditor(readAsTemplate(new SourceDocument('services:\n  web:\n    image: {{ app }}\n')));
    yaml.set([...service, 'user'], 'me');
    expect(yaml.edits()).toHaveLength(1);

    yaml.set([...service, 'user'], yaml.get([...service, 'image']));
    expect(yaml.edits()).toEqual([]);
  });
});
