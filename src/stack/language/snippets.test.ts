import { expect, it } from 'vitest';
import { checkStacks, english } from '../checks';
import { loadStack } from '../compose/load';
import { snippetList } from './snippet-list';
import type { PlacedSnippet } from './snippets';
import { stackSnippets } from './snippets';

/** Returns the snippets offered in a text in which `^` marks the cursor. */
const offered = (marked: string, isStack = true) =>
  stackSnippets(marked.replace('^', ''), marked.indexOf('^'), isStack);
const prefixes = (marked: string, isStack = true) => offered(marked, isStack).map(({ prefix }) => prefix.slice(6));

/** Returns the file after the user has accepted all of a snippet's defaults. */
function inserted(marked: string, { body, range, declaration, isIndented }: PlacedSnippet): string {
  const text = marked.replace('^', '');
  const indent = isIndented ? '' : / *$/.exec(text.slice(0, range.start))![0];
  const filled = body
    .replace(/\$\{\d+\|([^,|]+)[^|]*\|\}|\$\{\d+:([^}]*)\}/g, '$1$2')
    .replace('$0', '')
    .replaceAll('\t', '  ')
    .replaceAll('\n', `\n${indent}`);
  const edits = [{ ...range, text: filled }];
  if (declaration) edits.push({ start: declaration.offset, end: declaration.offset, text: declaration.text });
  edits.sort((a, b) => b.start - a.start);
  return edits.reduce((whole, edit) => whole.slice(0, edit.start) + edit.text + whole.slice(edit.end), text);
}

const web = 'services:\n  web:\n    image: nginx:alpine\n';
const declared = 'networks: {front: {}, back: {}}\nsecrets:\n  key: {external: true}\n  token: {external: true}\n';
const inDeploy = ['dnsrr', 'update', 'resources', 'placement'];
const inService = ['use-network', 'use-secret', 'use-config', 'healthcheck'];
const places: [string, string[]][] = [
  ['swarm-^', ['stack', 'service', 'global', 'network', 'secrets', 'configs']],
  [`${web}sw^\n`, ['network', 'secrets', 'configs']],
  [`${web}^\n${declared}`, ['configs']],
  [`${web}  swarm-^\n`, ['service', 'global']],
  [`${web}  swarm-^\n${declared}`.replaceAll('\n', '\r\n'), ['service', 'global']],
  [`${web}    swarm-^`, [...inService, ...inDeploy]],
  [`${web}    swarm-^\n    deploy: {replicas: 2}\n${declared}`, inService],
  [`${web}    secrets:\n      ^\nsecrets:\n`, ['use-secret']],
  [`${web}    deploy:\n      ^\n      replicas: 2\n`, inDeploy],
  [`${web}    deploy:\n      endpoint_mode: vip\n      ^\n`, inDeploy.slice(1)],
  [`${web}networks:\n  collabnet: {}\n  ^\n`, ['network']],
  [`${web}networks:\n  front:\n    ^\n`, ['subnet']],
  [`${web}    ports: ['80:80']\n    deploy:\n      ^\n`, inDeploy.slice(1)],
  [`x-a: &a {user: me}\n${web}    <<: *a\n    deploy:\n      mode: global\n      ^\n`, inDeploy],
  [`${web}    environment:\n      ^\n`, []],
  [`${web}    command: swarm-^\n`, []],
  [`${web}  swarm-^\n    user: me\n`, []],
];

it.each(places)(
  'the right snippets are offered at the cursor in %j, and each yields a file that passes check',
  (marked, expected) => {
    expect(prefixes(marked)).toEqual(expected);
    for (const snippet of offered(marked)) {
      const text = inserted(marked, snippet);
      const stack = loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {}, keepUnset: true });
      const found = checkStacks([{ stack }]).filter(({ severity }) => severity === 'error' || severity === 'warning');
      expect
        .soft(
          found.map(({ message }) => english(message)),
          text,
        )
        .toEqual([]);
    }
  },
);

it('the cursor positions in these tests cover every snippet', () => {
  const all = snippetList(() => []).map(({ prefix }) => prefix.slice(6));
  expect(new Set(places.flatMap(([, names]) => names))).toEqual(new Set(all));
});

it("snippets offer the file's own networks and secrets as choices", () => {
  const [network, secret] = offered(`${web}    ^\n${declared}`);
  expect(network?.body).toContain('|front,back|');
  expect(secret?.body).toContain('|key,token|');
  expect(offered(`${web}  ^\n${declared}`)[0]?.body).toContain('|front,back|');
});

it.each([
  [`${web}    ^`, ''],
  [`${web}    ^\n`, ''],
  [
    `${web}    ^\n\n# the cache\n  cache:\n    image: redis\n\n# all networks\nnetworks: {}\n`,
    '\n# all networks\nnetworks: {}\n',
  ],
])('the secret snippet adds a "secrets" section below the services of %j', (marked, after) => {
  const text = inserted(marked, offered(marked).find(({ prefix }) => prefix === 'swarm-use-secret')!);
  expect(text).toMatch(/^services:.*\n {4}secrets:\n {6}- source: db_password\n/s);
  expect(text.split(/\S\n\nsecrets:\n {2}db_password:\n {4}external: true\n/)[1]).toBe(after);
});

it('snippets aren\'t offered in other YAML files, and in a Compose file only after "swarm-" is typed', () => {
  expect(prefixes('apiVersion: v1\nkind: Service\nswarm-^', false)).toEqual([]);
  expect(prefixes('apiVersion: v1\nkind: Service\n---\nswarm-^', false)).toEqual([]);
  expect(prefixes('^', false)).toEqual(['stack']);
  expect(prefixes('api^', false)).toEqual([]);
  expect(prefixes(`${web}    ^`, false)).toEqual([]);
  expect(prefixes(`${web}    swarm-^`, false)).toContain('update');
});
