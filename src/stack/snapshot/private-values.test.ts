import { expect, it } from 'vitest';
import type { Service } from '../../api';
import { english, say } from '../../formats/message';
import { loadStack } from '../compose/load';
import { withoutPrivateValues } from './private-values';

const Env = [
  'PROFILE=docker',
  'DDL=update',
  'JOB=docker service ls',
  'STATE=old',
  'FRUIT=plum',
  'PIN=482913',
  'MOTD=the service is closed today',
];
const swarm = { services: [{ Spec: { Name: 'web', TaskTemplate: { ContainerSpec: { Env } } } } as unknown as Service] };

it('our own sentences, commands and states stay whole, even if a variable has their words', () => {
  const result = {
    age: 'old',
    change: 'update',
    command: 'docker service update --force web',
    message: say('The plum is closed today. {0}', 'It is the node that web is on.'),
  };

  expect(withoutPrivateValues(result, { swarm })).toEqual(result);
});

it.each([
  ['docker', '(hidden)'],
  ['exits with 1: unknown fruit plum', 'exits with 1: unknown fruit (hidden)'],
  ['user id-482913 is locked', 'user (hidden) is locked'],
  ['--pin=482…', '--pin=(hidden)…'],
  ['MOTD: the service is clo…', 'MOTD: (hidden) service (hidden)…'],
])('a message that quotes "%s" shows "%s"', (quoted, shown) => {
  expect(english(withoutPrivateValues(say('{0}', quoted), { swarm }))).toBe(shown);
});

it('a value that Docker refuses is hidden if it comes from a variable, and shown if the file has it', () => {
  function refusalFor(replicas: string) {
    const env = { COUNT: 'quince' };
    const text = `services: {web: {image: nginx, deploy: {replicas: "${replicas}"}}}`;
    const loaded = loadStack({ files: [{ name: 'a.yml', text }], folder: '/', env });
    return withoutPrivateValues(loaded.refusal, { stacks: [{ loaded, env }] });
  }

  expect(refusalFor('$COUNT')).toContain('"(hidden)"');
  expect(refusalFor('quince$NONE')).toContain('"quince"');
});
