import { expect, it } from 'vitest';
import { english } from '../checks/file-problem';
import { applyFirstFix, checkTexts } from './testing/stacks';

const stack = (declared: string, api: string, db: string) => `networks: {${declared}}
services:
  web: {image: nginx, networks: [backend]}
  api: {image: acme/api:1, environment: [URL=redis://db], networks: ${api}}
  db: {image: redis, networks: ${db}}
`;

it.each([
  ['in the server’s list', stack('backend: {}', '[backend]', '[bakend]'), 'undeclared'],
  ['in the server’s mapping', stack('backend: {}', '[backend]', '{bakend: {aliases: [cache]}}'), 'undeclared'],
  ['in the client', stack('backend: {}', '[bakend]', '[backend]'), 'undeclared'],
  ['and declared', stack('backend: {}, bakend: {}', '[backend]', '[bakend]'), 'no-shared-network'],
])('a network that is misspelt %s is corrected there, and no fix copies it', (_, text, code) => {
  const { services } = applyFirstFix(code, text);
  const titles = checkTexts(text).flatMap(({ fixes }) => fixes.map(({ title }) => english(title)));

  expect([services.api, services.db].map((one) => Object.keys(one?.networks ?? {}))).toEqual([
    ['backend'],
    ['backend'],
  ]);
  expect(titles.join('\n')).not.toContain('to the network "bakend"');
});

it('a declaration is corrected if all services agree on another spelling', () => {
  const { texts } = applyFirstFix('undeclared', stack('bakend: {}', '[backend]', '[backend]'));

  expect(texts).toEqual([stack('backend: {}', '[backend]', '[backend]')]);
});

it('a network with another name or number is no slip', () => {
  for (const name of ['data', 'backend2']) {
    const { title } = applyFirstFix('no-shared-network', stack(`backend: {}, ${name}: {}`, '[backend]', `[${name}]`));
    expect(title).toMatch(/^Add /);
  }
});
