import { describe, expect, it } from 'vitest';
import { SourceDocument } from '../yaml/source';
import { projectFileText } from './text';
import type { ProjectStack } from './types';

const stack = (name: string, file: string, swarm?: string): ProjectStack => ({
  name,
  isNameGuessed: true,
  evidence: { level: 'read', source: 'contents' },
  files: [`/repo/${file}`],
  variables: [],
  swarm,
});
const unsure = (name: string, file: string): ProjectStack => ({
  ...stack(name, file),
  evidence: { level: 'guessed', source: 'contents' },
});

const write = (stacks: readonly ProjectStack[], isOneNode?: boolean) =>
  projectFileText(
    { root: '/repo', stacks, isOneNode, neighbours: [], leftOut: [], variables: [], ignore: [] },
    '/repo',
  );
const parse = (text: string) => new SourceDocument(text).value as Record<string, unknown>;

describe('the file that init writes', () => {
  const shop = stack('shop', 'shop.yml');

  it.each([
    [true, '1'],
    [false, 'several'],
    [undefined, undefined],
  ])('states the nodes only if the search has a guess: %s gives %s', (isOneNode, nodes) => {
    expect(parse(write([shop], isOneNode)).nodes?.toString()).toBe(nodes);
  });

  it.each<[string, ProjectStack[], string[]]>([
    ['its swarm', [stack('shop', 'b.yml', 'qa')], ['shop', 'shop-qa']],
    ['its file if its swarm is unknown', [stack('shop', 'b.yml', 'unknown')], ['shop', 'b.yml']],
    [
      'its file if the key with its swarm is a later stack’s name',
      [stack('shop', 'b.yml', 'qa'), stack('shop-qa', 'c.yml', 'qa')],
      ['shop', 'b.yml', 'shop-qa'],
    ],
  ])('lists a namesake under %s', (_, others, keys) => {
    expect(Object.keys(parse(write([shop, ...others])).stacks ?? {})).toEqual(keys);
  });

  it('explains an unknown swarm, and no other', () => {
    const lines = write([shop, stack('a', 'a.yml', 'qa'), stack('b', 'b.yml', 'unknown')]).split('\n');

    expect(lines).toContain('    swarm: unknown  # It has the name or a port of another stack.');
    expect(lines).toContain('    swarm: qa');
  });

  it.each<[string, ProjectStack, ProjectStack, unknown]>([
    ['as its file if that gives its name', shop, unsure('blog', 'blog.yml'), 'blog.yml'],
    ['with a name that its file doesn’t give', shop, unsure('news', 'blog.yml'), { name: 'news', files: ['blog.yml'] }],
    [
      'with its name if a sure stack has the same file',
      stack('news', 'blog.yml'),
      unsure('blog', 'blog.yml'),
      { name: 'blog', files: ['blog.yml'] },
    ],
  ])('lists an unsure stack %s', (_, sure, doubted, entry) => {
    expect(parse(write([sure, doubted])).unsure).toEqual([entry]);
  });
});
