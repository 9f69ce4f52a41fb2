import { expect, it } from 'vitest';
import { runToCompletion } from '../../formats/steps';
import { loadStack } from '../../stack/compose/load';
import { editsOf } from '../../stack/fixes/testing/stacks';
import { SourceDocument } from '../../stack/yaml/source';
import { checkStacks } from './check';
import { linesOf, silencingFixes } from './silencing';

const check = (text: string) =>
  checkStacks([{ stack: loadStack({ files: [{ name: 's.yml', text }], folder: '/', env: {}, keepUnset: true }) }]);
const comment = '# swarmscope-ignore-line ignored-key';
const service = (name: string, more = '') => `  ${name}: {image: x, restart: always${more}}`;

it.each([
  ['on its line', `${service('a')} ${comment}`, ['b']],
  ['above its line', `  ${comment}, local-data\n  # Compose needs it.\n${service('a')}`, ['b']],
  ['above a blank line', `  ${comment}\n\n${service('a')}`, ['a', 'b']],
  ['with another code', `${service('a')} # swarmscope-ignore-line local-data`, ['a', 'b']],
  ['inside a value', service('a', `, command: "x ${comment} "`), ['a', 'b']],
])('a line comment %s leaves the right findings', (_, lines, left) => {
  const found = check(`services:\n${lines}\n${service('b')}\n`);
  expect(found.filter(({ code }) => code === 'ignored-key').map(({ entry }) => entry)).toEqual(left);
});

it("a line comment doesn't silence a mistake for which Docker refuses the file", () => {
  const found = check('services: {a: {image: x, odd: 1}} # swarmscope-ignore-line unknown-key');
  expect(found).toMatchObject([{ code: 'unknown-key', isRefusal: true }]);
});

it.each(['\n', '\r\n'])('the quick fixes silence one place or the file, and change no value (%j)', (newline) => {
  const text = `services:
  a:
    image: x
    user: $A # why
    command: |
      one
      two $B
    entrypoint: "one
      $C"
    environment:
      - D=one
        $D
      - >-
        E=$E

    working_dir: $F`.replaceAll('\n', newline);
  const unset = (file: string) => check(file).filter(({ code }) => code === 'unset-variable');
  expect(unset(text)).toHaveLength(6);

  for (const finding of unset(text)) {
    const edits = silencingFixes(text, runToCompletion(linesOf(text)), finding).flatMap(editsOf);
    const fixed = edits.map((edit) => text.slice(0, edit.start) + edit.text + text.slice(edit.end));

    expect(fixed.map((file) => unset(file).length)).toEqual([5, 0]);
    for (const file of fixed) expect(new SourceDocument(file).value).toEqual(new SourceDocument(text).value);
  }
});
