import { describe, expect, it } from 'vitest';
import { english } from '../../formats/message';
import { loadStack } from '../../stack/compose/load';
import { checkStacks } from '../check/check';

/** Merges the texts as `0.yml`, `1.yml` and so on, and returns the warnings about lost entries. */
function lostIn(...texts: string[]) {
  const files = texts.map((text, index) => ({ name: `${index}.yml`, text }));
  return checkStacks([{ stack: loadStack({ files, folder: '/repo', env: {} }) }], {})
    .filter(({ code }) => code === 'lost-in-merge')
    .map(({ message }) => english(message));
}

const web = (more: string) => `services: {web: {image: nginx, ${more}}}\n`;

describe('a later declaration of a network', () => {
  const network = (settings: string) => `${web('networks: [back]')}networks: {back: {${settings}}}`;

  it.each([
    ['attachable: true', '', '"attachable"'],
    ['attachable: true', 'driver: overlay', '"attachable"'],
    ['attachable: true, internal: false, driver: overlay, x-note: a', '', '"attachable"'],
    ['driver: weave', '', '"driver"'],
  ])('replaces {%s} with {%s}, and drops %s', (earlier, later, lost) => {
    expect(lostIn(network(earlier), network(later))).toEqual([expect.stringContaining(`drops ${lost}.`)]);
  });

  it.each([
    ['attachable: true', 'attachable: true'],
    ['attachable: true', 'external: true'],
    ['attachable: true, driver: weave', 'driver: overlay'],
  ])('replaces {%s} with {%s} without a loss', (earlier, later) => {
    expect(lostIn(network(earlier), network(later))).toEqual([]);
  });

  it('loses nothing if the last file repeats the setting', () => {
    expect(lostIn(network('attachable: true'), network(''), network('attachable: true'))).toEqual([]);
  });
});

it.each([
  ['read_only: true', 'read_only: false', 'read_only: true'],
  ['environment: {MODE: a}', 'environment: {MODE: ""}', 'environment: {MODE: b}'],
])('the merge keeps %s in spite of %s, which matters only in the last file', (first, second, third) => {
  expect(lostIn(web(first), web(second))).toEqual([expect.stringContaining('ignores this value')]);
  expect(lostIn(web(first), web(second), web(third))).toEqual([]);
  expect(lostIn(web(''), web(second))).toEqual([]);
});
