import { expect, it } from 'vitest';
import { problemsOf } from '../check/testing/problems';

const judge = (settings: object) =>
  problemsOf('changing-hostname', {
    services: { queue: { image: 'rabbitmq:4', volumes: ['mail:/var/lib/rabbitmq'], ...settings } },
    volumes: { mail: {} },
    configs: { names: { external: true } },
  });

it.each([
  [{ replicas: 1 }, /hostname: queue\n/],
  [{ replicas: 2 }, /hostname: .?queue-\{\{\.Task\.Slot\}\}/],
  [{ mode: 'global' }, /hostname: .?queue-\{\{\.Node\.ID\}\}/],
])('the fix gives each task of %j a lasting name of its own', (deploy, name) => {
  expect(judge({ deploy })[0]?.fixed).toMatch(name);
});

it.each([
  { environment: { RABBITMQ_NODENAME: 'rabbit@queue' } },
  { environment: { RABBITMQ_NODENAME: '$NODE' } },
  { configs: [{ source: 'names', target: '/etc/rabbitmq/rabbitmq-env.conf' }] },
])('%j may give the node a fixed name', (settings) => {
  expect(judge(settings)).toEqual([]);
});

it('the problem marks a host name that changes, and otherwise the image', () => {
  expect(judge({ hostname: 'mq-{{.Task.ID}}' })[0]?.marked).toContain('.Task.ID');
  expect(judge({})[0]?.marked).toBe('rabbitmq:4');
});
