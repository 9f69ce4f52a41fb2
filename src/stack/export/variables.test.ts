import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ContainerSpec, Service } from '../../api';
import { compareStack } from '../compare/compare-stack';
import { parseDotEnv } from '../compose/dotenv';
import { loadStack } from '../compose/load';
import { keepReadTexts } from '../snapshot/kept-fields';
import { exportFile } from './export-stack';
import { formatVariables } from './variables-file';

const digest = `sha256:${'b'.repeat(64)}`;
const Labels = { 'com.docker.stack.namespace': 'shop', 'com.docker.stack.image': 'acme/app:1' };
const service = (name: string, container: ContainerSpec) =>
  ({
    ID: name,
    Spec: {
      Name: `shop_${name}`,
      Labels,
      Mode: { Replicated: { Replicas: 1 } },
      TaskTemplate: {
        ContainerSpec: { Image: `acme/app:1@${digest}`, ...container },
        Networks: [{ Target: 'shop_default', Aliases: [name] }],
      },
    },
  }) as unknown as Service;

const view = {
  services: [
    service('a', { Env: ['DB_PASSWORD=plum$1', 'LOG=debug'], Args: ['--password', 'plum$1'] }),
    service('b', { Env: ['DB_PASSWORD=plum: 2', 'PWD=plum3'], Labels: { token: 'plum4' } }),
    service('c', { Env: ['DB_PASSWORD=plum$1'], Healthcheck: { Test: ['CMD-SHELL', 'redis-cli -a plum5 ping'] } }),
  ],
};

it('an exported file has no credential, and with its variables it is the running stack', () => {
  const { text, variables } = exportFile(view, 'shop');
  const env = { DB_PASSWORD: 'plum$1', DB_PASSWORD_2: 'plum: 2', PWD_2: 'plum3', HIDDEN_1: 'plum4', HIDDEN_2: 'plum5' };
  const load = (given: Record<string, string>) =>
    loadStack({ files: [{ name: 'a.yml', text }], folder: '/', env: given });

  expect(text).not.toContain('plum');
  expect(text.split(digest)).toHaveLength(4);
  expect([...variables]).toEqual(Object.entries(env));
  expect(compareStack(view, load(env).config, 'shop').flatMap(({ fields }) => fields)).toEqual([]);
  expect(load({}).refusal).toContain('required variable');
});

const pieces = [
  'plum',
  'quince',
  '482913',
  'db',
  '80',
  '--mode',
  '/run',
  'https://x.org/',
  ...' =,:;\'"`$\\#()\n\r{}é',
];
/** Docker's printer of YAML drops a line break at the start of a text. */
const anyText = fc
  .array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 8 })
  .map((parts) => parts.join('').replace(/^\n/, '='));

it('an exported file has no more than a snapshot, and its file of variables gives back every value', async () => {
  const law = fc.property(anyText, anyText, anyText, anyText, (variable, argument, script, label) => {
    const container = {
      Env: [`NOTE=${variable}`],
      Args: ['--title', argument, `--name=${argument}`],
      Healthcheck: { Test: ['CMD-SHELL', script] },
      Labels: { note: label },
    };
    const swarm = { services: [service('a', container)] };
    const { text, variables } = exportFile(swarm, 'shop');

    const snapshot = JSON.stringify(keepReadTexts(swarm));
    for (const word of ['plum', 'quince', '482913']) if (!snapshot.includes(word)) expect(text).not.toContain(word);

    const env = parseDotEnv(formatVariables(variables), () => undefined);
    const { config, refusal } = loadStack({ files: [{ name: 'a.yml', text }], folder: '/', env });
    expect(refusal).toBeUndefined();
    expect(compareStack(swarm, config, 'shop', true)).toEqual([]);
  });
  await fc.assert(law, { numRuns: 300 });
});
