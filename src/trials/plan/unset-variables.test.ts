// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of stack files
import { expect, it } from 'vitest';
import type { Service } from '../../api';
import { english } from '../../formats/message';
import { describeDefaultedValue } from '../../rules/variables/defaulted-value';
import { findDefaultedValues } from '../../stack/change/unset-uses';
import { loadStack } from '../../stack/compose/load';
import { wantedSpec } from '../../stack/convert/wanted-spec';

const load = (service: string, env = {}) =>
  loadStack({ files: [{ name: 's.yml', text: `services: {api: {${service}}}` }], folder: '/shop', env });

function defaulted(running: string, next: string, env = {}) {
  const [before, after] = [running, next].map((text) => (text.includes('image') ? text : `image: api, ${text}`));
  const services = [{ ID: 'a', Spec: wantedSpec('api', load(before!).config, 'shop') } as Service];
  const found = findDefaultedValues({ services }, load(after!, env), 'shop', env);
  return found.map(({ variable, places }) => ({ variable, message: describeDefaultedValue(variable, places) }));
}

it.each([
  ['environment: {PW: real}', 'environment: {PW: "${X:-changeme}"}'],
  ['environment: {PW: real}', 'environment: ["PW=${X-changeme}"]'],
  ['environment: {PW: changeme2}', 'environment: ["PW=${X:-changeme}"]'],
  ['environment: {URL: "pg://a:real@db/x"}', 'environment: {URL: "pg://a:${X:-dev}@${HOST:-db}/y"}'],
  ['image: "api:1.2"', 'image: "api:${X:-1}"'],
  ['ports: ["8080:80"]', 'ports: ["${X:-80}:80"]'],
  ['command: serve --key real', 'command: "serve --key ${X:-dev}"'],
  ['command: [serve, real]', 'command: [serve, "${X:-dev}"]'],
  ['deploy: {replicas: 3}', 'deploy: {replicas: "${X:-1}"}'],
  ['deploy: {resources: {limits: {memory: 2G}}}', 'deploy: {resources: {limits: {memory: "${X:-1024m}"}}}'],
])('plan names the unset variable whose default would change %s to %s', (running, next) => {
  expect(defaulted(running, next).map(({ variable }) => variable)).toEqual(['X']);
});

it.each([
  ['environment: {LEVEL: info}', 'environment: {LEVEL: "${X:-info}", NEW: "${Y:-1}"}', {}],
  ['environment: {PW: old}', 'environment: {PW: "${X:-changeme}"}', { X: 'new' }],
  ['environment: {PW: old}', 'environment: {PW: "${X-changeme}"}', { X: '' }],
  ['image: "ghcr.io/api:1"', 'image: "${X:-ghcr.io}/api:2"', {}],
  ['image: "ghcr.io/api:1"', 'image: "${X:-ghcr.io}/api:${TAG:-latest}"', { TAG: '2' }],
  ['ports: ["80:80", "443:443"]', 'ports: ["${X:-80}:80"]', {}],
  ['command: [serve, dev]', 'command: [serve, "${X:-dev}", -v]', {}],
])('plan blames no unset variable when %s becomes %s with %j', (running, next, env) => {
  expect(defaulted(running, next, env)).toEqual([]);
});

it('plan treats an empty variable as unset where Docker does, and shows neither value', () => {
  const [found] = defaulted('environment: {PW: real}', 'environment: {PW: "${X:-changeme}"}', { X: '' });
  expect(english(found!.message)).toContain('shop_api environment.PW');
  expect(english(found!.message)).not.toMatch(/real|changeme/);
});
