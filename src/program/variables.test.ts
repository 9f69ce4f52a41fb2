// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files write their variables so
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { chaos } from './chaos';
import { check } from './check';
import { diff } from './diff';
import { plan } from './plan';
import { test } from './test';
import { catchOutput } from './testing/testbed';

const folder = folderWith({});
function write(name: string, text: string): string {
  fs.writeFileSync(path.join(folder, name), text);
  return path.join(folder, name);
}
const stack = write('shop.yml', 'services: {web: {image: "nginx:${SHOP_TAG:?}"}}');
const variables = write('prod.env', '\uFEFFSHOP_TAG=1.27\r\n');
const cluster = write('cluster.yml', 'nodes: [{hostname: a, role: manager}]');
const scenario = write('shop.swarmtest.yml', 'stacks: {shop: shop.yml}\ntests: {runs: {steps: [{deploy: shop}]}}');

let output = '';
beforeEach(() => {
  output = '';
  const note = (text: string) => {
    output += text;
  };
  catchOutput(note, note);
});

it.each([
  ['check', check, [stack], 0],
  ['plan', plan, [stack], 0],
  ['chaos', chaos, ['--for', '0s', stack], 0],
  ['diff', diff, ['--cluster', cluster, stack], 1],
  ['test', test, [scenario], 0],
])('%s reads the --variables file, and reports a missing one', async (_, command, args, status) => {
  expect(await command(['--variables', variables, ...args]), output).toBe(status);
  expect(output).not.toMatch(/SHOP_TAG is missing|"SHOP_TAG"|--env-file/);
  expect(await command(['--variables', 'missing.env', ...args])).toBe(2);
  expect(output).toContain('open missing.env: no such file');
  await command(args);
  expect(output).toMatch(/SHOP_TAG|unset-variable/);
});

it.each(['--env-file=x', '--profile=28', '--strict'])('%s is an unknown option', async (option) => {
  await expect(plan([option, stack])).rejects.toThrow(`unknown option`);
});

it('check reports an unset variable that the --variables file refers to', async () => {
  await check(['--variables', write('open.env', 'SHOP_TAG=1${SHOP_MINOR}'), stack]);
  expect(output).toContain("open.env uses the variable SHOP_MINOR, which isn't set");
});

const running = write(
  'running.json',
  JSON.stringify({
    nodes: [{ hostname: 'a', role: 'manager' }],
    services: [
      {
        ID: 'db',
        Spec: {
          Name: 'shop_db',
          Labels: { 'com.docker.stack.namespace': 'shop' },
          TaskTemplate: { ContainerSpec: { Image: 'nginx:1', Env: ['DB_PASSWORD=hunter22', 'URL=db://a', 'NONE='] } },
        },
      },
    ],
  }),
);
async function planOf(service: string, ...more: string[]): Promise<string> {
  await plan(['--cluster', running, '--stack', 'shop', write('db.yml', `services: {db: {${service}}}`), ...more]);
  return output;
}

it.each([
  ['{DB_PASSWORD: "${SHOP_PW}"}', 'SHOP_PW', 'DB_PASSWORD'],
  ['["DB_PASSWORD=${SHOP_PW:-}"]', 'SHOP_PW', 'DB_PASSWORD'],
  ['[DB_PASSWORD]', 'DB_PASSWORD', 'DB_PASSWORD'],
  ['{URL: "db://$SHOP_HOST"}', 'SHOP_HOST', 'URL'],
])('plan warns that an unset variable in %s would empty a running value', async (environment, variable, name) => {
  const lines = (await planOf(`image: "nginx:1", environment: ${environment}`)).split('\n');
  expect(lines.find((line) => line.startsWith('✗'))).toContain(
    `${variable} isn’t set, so the deployment would clear these settings of the running stack: shop_db environment.${name}.`,
  );
  expect(output).not.toContain('hunter22');
});

it.each(['{NONE: "$SHOP_X", NEW: "$SHOP_Y"}', '{DB_PASSWORD: "${SHOP_PW:-other}"}', '{DB_PASSWORD: ""}'])(
  "plan doesn't warn about an emptied value for %s",
  async (environment) => {
    expect(await planOf(`image: "nginx:1", environment: ${environment}`)).toMatch(
      /would (work|start)(?![\s\S]*would clear)/,
    );
  },
);

it("plan doesn't warn about an emptied value when a later stack file sets it", async () => {
  const later = write('later.yml', 'services: {db: {environment: {URL: other}}}');
  expect(await planOf('image: "nginx:1", environment: {URL: $SHOP_URL}', later)).toMatch(
    /would work(?![\s\S]*would clear)/,
  );
});

it.each([
  'image: "nginx:${SHOP_X}"',
  'image: "nginx:${SHOP_X:?}"',
  'image: nginx, deploy: {replicas: "${SHOP_X}"}',
  'image: nginx, deploy: {placement: {constraints: ["node.hostname == ${SHOP_X}"]}}',
])('when plan refuses %s, it names the unset variable that caused the error', async (service) => {
  expect(await planOf(`${service}, labels: {a: $SHOP_Y}`)).toMatch(
    /refused[\s\S]*The variable SHOP_X isn’t set. docker stack deploy doesn’t read .env/,
  );
});

it.each(['image: Nginx', 'image: nginx, hostname: "a$SHOP_X", deploy: {placement: {constraints: [nonsense]}}'])(
  "when plan refuses %s, it doesn't blame an unrelated unset variable",
  async (service) => {
    expect(await planOf(`${service}, labels: {a: $SHOP_Y}`)).toMatch(/refused(?![\s\S]*n’t set)/);
  },
);
