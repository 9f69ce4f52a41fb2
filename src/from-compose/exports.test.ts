// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Compose files have variables
import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import type { YamlMap } from '../stack/yaml/values';
import { writeExports } from './exports';
import type { Files } from './testing/project';
import { convert, stack } from './testing/project';

const run = 'swarmscope convert --run stack.yml --';
const step = `${run} docker stack deploy -c stack.yml myshop`;

async function load(text: string, files: Files, env = {}) {
  const result = await convert(text, files);
  const envFiles = files['.env'] ? ['.env'] : [];
  return {
    ...result,
    script: await writeExports(result.file, envFiles, { folder: '/My Shop', env, disk: result.disk }),
  };
}

it.skipIf(process.platform === 'win32')('a shell gets each value as Compose reads it (needs sh)', async () => {
  const dotEnv = 'A=Sun & sea # top\r\nB="it\'s\n$(id) `id`"\nexport C=${A}!\nUNUSED=1\n';
  const { script, commands } = await load(stack({ web: 'command: $A $B, environment: [C]' }), { '.env': dotEnv });
  const printed = execFileSync('sh', ['-c', `${script}printf '%s|' "$A" "$B" "$C" "$UNUSED"`], { encoding: 'utf8' });

  expect(commands).toEqual([step]);
  expect(printed).toBe("Sun & sea|it's\n$(id) `id`|Sun & sea!||");
});

it('the step works out what Docker can’t, and the report shows no value', async () => {
  const web = 'user: "${A:-${DB_PASSWORD:-plum}}${OPEN}", env_file: web.env, environment: {OWN: x}';
  const files = { 'web.env': 'KEY=Zx81kq7' };
  const { services, commands, summary, text, script } = await load(stack({ web }), files);

  expect(services.web.environment).toEqual({ OWN: 'x' });
  expect(script).toContain("export A_VALUE='plum'\nexport ENV_FILE_WEB='/My Shop/web.env'\n");
  expect(commands).toEqual([step]);
  expect(summary).toContain('Set these variables in your shell: OPEN.');
  expect(summary).not.toContain('plum');
  expect(summary + text).not.toContain('Zx81kq7');
});

it.each([
  ['{args: [TAG]}', 'stack.yml', false],
  ['{args: [TAG]}', 'deploy/stack.yml', false],
  ['{target: "${A:-${TAG}}"}', 'stack.yml', true],
])('Compose builds %s of %s with the same variables', async (build, file, needsRun) => {
  const options = { envFiles: ['/My Shop/prod.env'], output: `/My Shop/${file}` };
  const { commands } = await convert(stack({ a: `build: ${build}` }), { 'prod.env': 'TAG=1' }, options);
  const run = `swarmscope convert --run ${file} --variables prod.env -- `;

  expect(commands).toEqual([
    `${needsRun ? run : ''}docker compose --env-file prod.env -f ${file} build --push`,
    `${run}docker stack deploy --with-registry-auth -c ${file} myshop`,
  ]);
});

it('a build gets the variables of .env if Compose would look for that file in another folder', async () => {
  const { commands } = await convert(
    stack({ a: 'build: {args: [TAG]}' }),
    { '.env': 'TAG=1' },
    { output: '/My Shop/d/s.yml' },
  );
  expect(commands[0]).toBe('swarmscope convert --run d/s.yml -- docker compose -f d/s.yml build --push');
});

it('no step hides the registry of .env behind an example', async () => {
  const commandsWith = async (files: Files) => (await convert('services: {web: {build: .}}', files)).commands;

  expect((await commandsWith({}))[0]).toMatch(/^export REGISTRY=/);
  expect((await commandsWith({ '.env': 'REGISTRY=r.test' }))[0]).toBe('docker compose -f stack.yml build --push');
});

it('a shell gets no copy of an env file', async () => {
  await expect(load(stack({ web: 'env_file: a.env' }), { 'a.env': 'export A=1' })).rejects.toThrow('convert --run');
});

it('a stack from 0.6.0 still gets single values of its env files', async () => {
  const given = { COMPOSE_PROJECT_NAME: 'myshop', OWN: 'x' };
  const file = { 'x-variables': { A_ENV_A: { name: 'A', from: ['old.env', 'a.env'], given } } };
  const { disk } = await convert(stack({ web: '' }), {
    'old.env': 'B=b',
    'a.env': 'export A=${COMPOSE_PROJECT_NAME}-${OWN}-$B',
  });

  expect(await writeExports(file, [], { folder: '/My Shop', env: {}, disk })).toContain("A_ENV_A='myshop-x-b'");
});

it('an included project keeps its own variables', async () => {
  const files = { 'db/c.yml': stack({ db: 'user: $WHO' }), 'db/.env': 'WHO=inner' };
  const { services, script } = await load(stack({ web: 'user: $WHO' }, 'include: [db/c.yml]'), files);

  expect([services.web.user, services.db.user]).toEqual(['$WHO', '$DB_WHO']);
  expect(script).toContain("export DB_WHO='inner'");
});

it.each(['UID', 'HISTCMD', 'DOCKER_HOST', 'GIT_SSH_COMMAND'])(
  '%s of .env reaches the stack, but not the shell',
  async (name) => {
    const { services, script, disk } = await load(stack({ web: `user: $${name}` }), { '.env': `${name}=7` });

    expect(services.web.user).toBe(`$STACK_${name}`);
    expect(script).toBe(`export STACK_${name}='7'\nexport SWARMSCOPE_LOADED='STACK_${name}'\n`);
    await expect(writeExports({ a: `$${name}` }, ['.env'], { folder: '/My Shop', env: {}, disk })).rejects.toThrow(
      name,
    );
  },
);

it('the user’s variable wins over .env, but not one from an earlier run of the step', async () => {
  const exported = async (env: Files) => (await load(stack({ web: 'user: $A' }), { '.env': 'A=new' }, env)).script;

  expect(await exported({ A: 'mine' })).not.toContain('export A=');
  expect(await exported({ A: 'old', GONE: '1', SWARMSCOPE_LOADED: 'A GONE' })).toContain("unset GONE\nexport A='new'");
});

it.each<YamlMap>([
  { 'A; id': 'x' },
  { A: { from: 1 } },
  { A: '$${B:?}' },
  { A: { env_file: 1 } },
  { A: { env_file: 'a', format: 'json' } },
])('the definitions %j are refused', async (section) => {
  const place = { folder: '/', env: {}, disk: { read: () => Promise.reject() } };
  await expect(writeExports({ 'x-variables': section }, [], place)).rejects.toThrow();
});
