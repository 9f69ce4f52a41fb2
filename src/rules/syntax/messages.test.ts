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
  [6, /: s1, s2, s3, s4, s5\.$/],
  [7, /: s1, s2, s3, s4, s5, …\.$/],
])('a problem in %i services names at most five repeats', (count, ending) => {
  const lines = Array.from({ length: count }, (_, index) => `  s${index}: {image: nginx, colour: red}\n`);
  const groups = groupProblems(check(`services:\n${lines.join('')}`));

  expect(groups.map(({ message }) => english(message))).toEqual([expect.stringMatching(ending)]);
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
