import { expect, it } from 'vitest';
import { IgnoreList } from './ignore-list';

const left = (text: string, ...paths: string[]) => paths.filter((path) => new IgnoreList(text).ignores(path));

it('.dockerignore excludes matching files and everything inside matching folders', () => {
  expect(left('# notes\nnode_modules\n*.log\n', 'node_modules/a/b.js', 'x.log', 'a/x.log', 'src/a.ts')).toEqual([
    'node_modules/a/b.js',
    'x.log',
  ]);
  expect(left('**/*.log\n/a?\nb[12]/', 'a/b/x.log', 'x.log', 'ab', 'abc', 'b1/x', 'b3/x')).toEqual([
    'a/b/x.log',
    'x.log',
    'ab',
    'b1/x',
  ]);
});

it('a ! line in .dockerignore includes files again, and the last matching line wins', () => {
  expect(left('*\n!src\nsrc/secret', 'a', 'src/a', 'src/secret')).toEqual(['a', 'src/secret']);
});
