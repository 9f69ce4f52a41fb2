import { expect, it } from 'vitest';
import { english } from '../checks/file-problem';
import { applyFirstFix, checkTexts } from './testing/stacks';

const stack = (...lines: string[]) => `services:\n  api:\n    image: acme/api:1\n    ${lines.join('\n    ')}\n`;
const findKey = (text: string) => checkTexts(text).find(({ code }) => code === 'unknown-key');
const titles = (text: string) => findKey(text)?.fixes.map(({ title }) => english(title));

it.each<[string[], string, object]>([
  [['replicas: 3'], 'deploy', { deploy: { replicas: 3 } }],
  [['replica: 3', 'deploy:', '  mode: replicated'], 'deploy', { deploy: { mode: 'replicated', replicas: 3 } }],
  [['deploy:', '  constraints: [a==b]'], 'deploy.placement', { deploy: { placement: { constraints: ['a==b'] } } }],
  [['deploy:', '  placement:', '    replicas: 2'], 'deploy', { deploy: { replicas: 2 } }],
  [['deploy:', '  replicas: 2', '  user: app'], 'api', { user: 'app', deploy: { replicas: 2 } }],
  [['retries: 3'], 'healthcheck', { healthcheck: { retries: 3 } }],
  [['aliases: [v1]', 'networks:', '  default:'], 'networks.default', { networks: { default: { aliases: ['v1'] } } }],
])('the key in %j moves under %s', (lines, parent, service) => {
  const text = stack(...lines);
  const { services, texts } = applyFirstFix('unknown-key', text);

  expect(findKey(text)?.message.text).toContain('under');
  expect(titles(text)).toEqual([expect.stringContaining(`under "${parent}"`)]);
  expect(services.api).toMatchObject(service);
  expect(checkTexts(...texts).filter(({ code }) => code === 'unknown-key' || code === 'bad-value')).toEqual([]);
});

it('a key with two equally near places is offered both', () => {
  const text = stack('deploy:', '  resources:', '    memory: 1G');

  expect(findKey(text)).toSatisfy(({ message }) =>
    english(message).endsWith('under "deploy.resources.limits" or "deploy.resources.reservations".'),
  );
  expect(titles(text)).toHaveLength(2);
});

it('a service at the top level moves under "services"', () => {
  expect(applyFirstFix('unknown-key', `${stack('user: a')}db:\n  image: redis\n`).services.db?.image).toBe('redis');
});

const twoUsers = (anchor: string, line: string) => `${anchor}${stack(line)}  web:\n    image: nginx\n    ${line}\n`;

it('a key moves within its anchor for each user', () => {
  const { services } = applyFirstFix('unknown-key', twoUsers('x-all: &all\n  replicas: 3\n', '<<: *all'));

  expect(services).toMatchObject({ api: { deploy: { replicas: 3 } }, web: { deploy: { replicas: 3 } } });
});

it('a key leaves its anchor for one user, and the other keeps its own problem', () => {
  const text = twoUsers('x-all: &all\n  replicas: 3\n  user: app\n', 'deploy: *all');
  const { services } = applyFirstFix('unknown-key', text);

  expect(services.api).toMatchObject({ user: 'app', deploy: { replicas: 3 } });
  expect(services.web?.user).toBeUndefined();
});

it('a key is removed if its place is taken or if it has none, and a misspelt key stays where it is', () => {
  expect(titles(stack('replicas: 3', 'deploy: {replicas: 2}'))).toEqual(['Remove "replicas"']);
  expect(titles(stack('colour: red'))).toEqual(['Remove "colour"']);
  expect(titles(stack('network: [back]'))?.[0]).toBe('Change to "networks"');
});
