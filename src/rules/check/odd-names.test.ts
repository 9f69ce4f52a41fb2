import { expect, it } from 'vitest';
import { redactedEdits, redactedLine } from '../../stack/checks/redacted-fix';
import { loadStack } from '../../stack/compose/load';
import { editsOf } from '../../stack/fixes/testing/stacks';
import { SourceDocument } from '../../stack/yaml/source';
import { checkStacks } from './check';

/** Checks a file, prepares its fixes for printing, and returns its codes. */
function findCodes(text: string): string[] {
  const stack = loadStack({ files: [{ name: 's.yml', text }], folder: '/s', env: {}, keepUnset: true });
  const found = checkStacks([{ stack, name: 's' }]);
  for (const fix of found.flatMap(({ fixes }) => fixes)) redactedEdits(new SourceDocument(text), editsOf(fix));
  return found.map(({ code }) => code);
}

const stackWith = (name: string) => `
services:
  ${name}:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: plum-tree-77}
    networks: {${name}: {aliases: [store]}}
    volumes: ["${name}:/var/lib/postgresql/data"]
    secrets: [${name}]
    deploy: {resources: {limit: {cpus: "1"}}}
  app: {image: acme/app:1, environment: {DB_HOST: ${name}}, depends_on: [${name}]}
networks: {${name}: {ipam: {driver: default}}}
volumes: {${name}: {labels: {a: b}}}
secrets: {${name}: {external: true}}
`;

const keys = ['test', 'command', 'environment', 'labels', 'options', 'image', 'services', 'ports', 'deploy'];

it.each([...keys, 'constructor'])('treats the name %s like any other', (name) => {
  expect(findCodes(stackWith(name))).toEqual(findCodes(stackWith('ledger')));
  expect(redactedLine(new SourceDocument(stackWith(name)), 'echo plum-tree-77')).not.toContain('plum');
});

it.each(['environment', 'command', 'labels', 'image', 'ports', 'volumes', 'env_file', 'secrets', 'networks'])(
  'reports nested values below %s',
  (key) => {
    for (const value of ['{a: {b: {c: d}}}', '[{a: {b: c}}]', '[[{a: b}]]'])
      expect(findCodes(`services: {web: {imgae: nginx, ${key}: ${value}}}`)).toContain('unknown-key');
  },
);
