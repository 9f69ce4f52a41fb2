import { expect, it } from 'vitest';
import { readServeOptions } from '../serve-options';
import { scriptFolder } from './testing/run';

const { run } = scriptFolder();

const sources = [
  'alpine/openssl rand -hex 16',
  'alpine sh -c "head -c 18 /dev/urandom | base64"',
  'alpine cat /proc/sys/kernel/random/uuid',
  "debian bash -c 'echo $RANDOM $RANDOM $RANDOM $RANDOM'",
  'debian shuf -i 1-1000 -n 6',
  'python:3 python -c "import secrets; print(secrets.token_hex(16))"',
  "node:22 node -e \"console.log(require('crypto').randomBytes(16).toString('hex'))\"",
];

async function drawFromEach(...options: string[]): Promise<string[]> {
  const script = sources.map((source) => `docker run -q ${source} | xargs`).join('\n');
  const { out } = await run(script, '--nodes', '1', ...options);
  return out.trimEnd().split('\n');
}

it('the random bytes in containers differ between swarms, unless a seed is given', async () => {
  const drawn = [...(await drawFromEach()), ...(await drawFromEach())];
  expect(new Set(drawn).size).toBe(2 * sources.length);

  expect(await drawFromEach('--seed', '1')).toEqual(await drawFromEach('--seed', '1'));
});

it('a script that seeds $RANDOM gets the same numbers in every swarm', async () => {
  const draw = async () =>
    (await run("docker run -q debian bash -c 'RANDOM=7; echo $RANDOM $RANDOM'", '--nodes', '1')).out;
  const first = await draw();

  expect(first).toMatch(/^\d+ \d+\n$/);
  expect(await draw()).toBe(first);
});

it('serve gives each new swarm its own secret, unless a seed is given', () => {
  const secretWith = (...args: string[]) => readServeOptions(args)?.config.secret;

  expect(secretWith()).not.toBe(secretWith());
  expect(secretWith('--seed', '1')).toBeUndefined();
});
