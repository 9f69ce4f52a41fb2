import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { recordsIn, withRecords } from './records-text';

const record = (digest: string) => ({ digest, platform: 'linux/amd64', platforms: [], config: { User: '1000' } });
const shop = new Map([['acme/shop:1.10', record('a')]]);

it.each([
  ['', ''],
  ['# Only a comment', '# Only a comment\n'],
  ['# Mine\n-   name: "x"   # why\n    ports: [ 1,2 ]', '-   name: "x"   # why\n    ports: [ 1,2 ]\n'],
  ['---\n  - name: x\n    logs: |\n      hi\n...\n', '  - name: x\n    logs: |\n      hi\n'],
  ['images:\n    - {name: x,   tags: [1.10]}\n# The end\n', 'images:\n    - {name: x,   tags: [1.10]}\n# The end\n'],
  ['recorded:\nimages:\n- name:  x\n', '\nimages:\n- name:  x\n'],
  ['recorded: {}\n\n# Mine\nimages: []\n', '\n\n# Mine\nimages: []\n'],
  ['[\n{name: x}\n]\n', '{name: x}'],
  ['{"images": [{"name": "x"}]}', '"name": "x"'],
  ['  images:\n  - name: x\n', 'name: x'],
])("adds and changes a record in %j, and keeps the user's text", (text, kept) => {
  const once = withRecords(text, shop);
  const twice = withRecords(once, new Map([['acme/shop:1.10', record('b')]]));

  expect(recordsIn(once)).toEqual(shop);
  expect(twice).toBe(once.replace('digest: a', 'digest: b'));
  expect(twice).toContain(kept);
  expect(parse(twice).images).toEqual(parse(text)?.images ?? parse(text));
});

it('keeps the comments of other records and what follows, and sorts the records', () => {
  const start = withRecords('', shop).replace('    digest: a', '    # Checked\n    digest: a');
  const text = withRecords(`${start}\n# Later\nnotes: 1\n`, new Map([['acme/blog:1', record('b')]]));

  expect([...recordsIn(text).keys()]).toEqual(['acme/blog:1', 'acme/shop:1.10']);
  expect(text).toMatch(/# Checked\n {4}digest: a[\s\S]*\n\n# Later\nnotes: 1\n$/);
});

it('removes a record, and takes a damaged one for none', () => {
  const text = withRecords('', shop);

  expect(recordsIn(withRecords(text, new Map([['acme/shop:1.10', undefined]]))).size).toBe(0);
  expect(recordsIn(text.replace('digest: a', 'digest: [a]')).size).toBe(0);
  expect(() => withRecords('- [', shop)).toThrow(/not valid YAML/);
});

it.each([
  'recorded:\n',
  'recorded: {web: ~}',
  'recorded: {web: {digest: a, platform: b, config: {}}}',
  'recorded: {web: {digest: a, platform: b, platforms: []}}',
])('finds no record in %j', (text) => {
  expect(recordsIn(text).size).toBe(0);
});

it('writes short lists in one line', () => {
  const config = { Cmd: ['node', 'app.js'], ExposedPorts: { '80/tcp': {} }, Env: ['A=1'] };
  const text = withRecords('', new Map([['web', { ...record('a'), config }]]));
  expect(text).toMatch(/Cmd: \[node, app.js\]\n +ExposedPorts: \{80\/tcp: \{\}\}\n +Env:\n +- A=1/);
});
