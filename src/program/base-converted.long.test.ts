// A comparison reads a converted stack as `deploy` sends it.
import { expect, it } from 'vitest';
import { plan } from './plan';
import { makeChange } from './testing/change';

const stack = (cache: string) => `services:
  web:
    image: acme/web:1
    env_file: \${ENV_FILE_WEB}
    environment: {CACHE_URL: "redis://\${CACHE_VALUE}:6379"}
  cache: {image: "redis:7.4"}
  queue: {image: "redis:7.4"}
x-variables:
  ENV_FILE_WEB: {env_file: web.env}
  CACHE_VALUE: $\${CACHE:-$\${OTHER:-${cache}}}
`;
const project = { 'stack.yml': stack('cache'), 'web.env': 'QUEUE_URL="redis://queue:6379"\n', '.env': 'WORD=plum\n' };

it.each([
  ['its env file', { 'web.env': 'QUEUE_URL="redis://queuex:6379"\n' }],
  ['a definition', { 'stack.yml': stack('cachex') }],
  ['the .env that a definition reads', { '.env': 'OTHER=cachex\n' }],
])('a wrong host in %s stops the plan, with and without a base', async (_, edit) => {
  const change = makeChange(project, edit);

  for (const { status, out } of [await change.plan(), await change.run(plan, [])]) {
    expect(out).toContain('unknown-name');
    expect(status).toBe(1);
  }
});

it('tries a harmless edit of the env file, and names that file', async () => {
  const change = makeChange(project, { 'web.env': `${project['web.env']}MODE="fast"\n` });
  const { status, out } = await change.plan();

  expect(out).toContain('shop_web: + variable MODE');
  expect(status).toBe(0);
  expect((await change.plan('--format', 'json')).out).toMatch(/"web\.env",\s+"outcome": "planned"/);
});

it('other quotes in the env file change nothing', async () => {
  const { status, out } = await makeChange(project, { 'web.env': "QUEUE_URL='redis://queue:6379'\n" }).plan();

  expect(out).toContain('nothing changes');
  expect(status).toBe(0);
});

it('an env file that Compose refuses is never replaced with an example', async () => {
  const change = makeChange(project, { 'web.env': 'QUEUE_URL="redis://queue\n' });

  for (const { status, out, err } of [await change.plan(), await change.run(plan, [])]) {
    expect(out + err).toContain('web.env: line');
    expect(status).not.toBe(0);
  }
});
