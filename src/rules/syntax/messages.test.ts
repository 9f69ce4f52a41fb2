import { describe, expect, it } from 'vitest';
import { english } from '../../formats/message';
import { loadStack } from '../../stack/compose/load';
import { editsOf } from '../../stack/fixes/testing/stacks';
import { applyEdits } from '../../stack/fixes/text-edits';
import { checkStacks } from '../check/check';
import { groupProblems } from '../check/grouping';

const check = (text: string) =>
  checkStacks([{ stack: loadStack({ files: [{ name: 's.yml', text }], folder: '/repo', env: {} }) }], {});

it.each([
  ['    replicas: 2', /belongs under "deploy"/, [/^Move/]],
  ['    imagee: nginx', /Did you mean "image"\?/, [/^Change/, /^Remove/]],
  ['    deploy: {memory: 1G}', /belongs under .* or /, [/^Move/, /^Move/]],
])('the unknown key in %j gets its place or its spelling', (line, words, titles) => {
  const [problem] = check(`services:\n  web:\n    user: a\n${line}\n`).filter(({ code }) => code === 'unknown-key');

  expect(problem && english(problem.message)).toMatch(words);
  expect(problem?.fixes.map(({ title }) => english(title))).toEqual(
    titles.map((title) => expect.stringMatching(title)),
  );
});

it.each([
  ['services:\n  web:\n    ports:\n      - 80\n     - 81\n    - 82\n', /^This list item is indented differently/],
  ['services:\n  web:\n    image: a\n   user: b\n   tty: true\n    init: true\n', /^The indentation of this line/],
  ['services: [\n', /^yaml: /],
])('the syntax error in %j is explained', (text, words) => {
  expect(check(text).map(({ message }) => english(message))).toEqual([expect.stringMatching(words)]);
});

it.each([
  [6, /: s1, s2, s3, s4, s5\.$/],
  [7, /: s1, s2, s3, s4, s5, …\.$/],
])('a problem in %i services names at most five repeats', (count, ending) => {
  const lines = Array.from({ length: count }, (_, index) => `  s${index}: {image: nginx, colour: red}\n`);
  const groups = groupProblems(check(`services:\n${lines.join('')}`));

  expect(groups.map(({ message }) => english(message))).toEqual([expect.stringMatching(ending)]);
});

it.each([
  ['{type: cluster, source: rows, target: /data}', ['undeclared']],
  ['{type: cluster, source: "group:rows", target: /data}', []],
])('the mount %s needs a declaration unless it names a group', (mount, codes) => {
  const found = check(`services: {web: {image: nginx, volumes: [${mount}]}}`);
  expect(found.map(({ code }) => code).filter((code) => code === 'undeclared')).toEqual(codes);
});

it.each([
  ['secrets: [key]', 'Declare "key" as external'],
  ['configs: [key]', 'Declare "key" as external'],
  ['volumes: ["key:/data"]', 'Declare "key"'],
])('the fix for %s declares the object', (settings, title) => {
  const problem = check(`services: {web: {image: nginx, ${settings}}}`).find(({ code }) => code === 'undeclared');
  expect(problem?.fixes.map((fix) => english(fix.title))).toEqual([title]);
});

it.each([
  ['services:\n  web:\n    image: a\n    pre_start: [{command: migrate}]\n'],
  ['services:\n  web:\n    image: a\njobs:\n  migrate: {image: a}\n'],
])('the key of Compose in %j gets a swarm’s own way', (text) => {
  expect(check(text).map(({ code, message }) => [code, english(message)])).toEqual([
    ['compose-only-key', expect.stringContaining('replicated-job')],
  ]);
});

describe('several merge keys', () => {
  const anchors = 'x-a: &a {image: a, user: a}\nx-b: &b {image: b}\nx-c: &c {user: c}\nservices:\n  web:\n';

  it.each([
    ['    <<: *a\n    <<: *b\n', '    <<: [*b, *a]\n'],
    ['    <<: *a # base\n    tty: true\n    <<: *b # more\n', '    # base\n    tty: true\n    <<: [*b, *a] # more\n'],
    ['    <<: *a\r\n    <<: [*b, *c]\r\n', '    <<: [*b, *c, *a]\r\n'],
    ['    <<: *a\n    <<: *b\n    <<: *c', '    <<: [*c, *b, *a]'],
  ])('in %j become a list in which the last still wins', (lines, joined) => {
    const [found] = check(anchors + lines);
    const [fix] = found?.fixes ?? [];

    expect(found && english(found.message)).toMatch(/^Since version 28.*"<<: \[\*/);
    expect(fix && applyEdits(anchors + lines, editsOf(fix))).toBe(anchors + joined);
    expect(check(anchors + joined).filter(({ level }) => level === 'failure')).toEqual([]);
  });

  it.each([
    '    <<: *a\n    <<: {user: b}\n',
    '    {<<: *a, <<: *b}\n',
    '    <<:\n      - *a\n    <<: *b\n',
    '    user: a\n    user: b\n',
  ])('in %j get no quick fix', (lines) => {
    expect(check(anchors + lines).map(({ code, fixes }) => [code, fixes])).toEqual([['yaml-syntax', []]]);
  });
});
