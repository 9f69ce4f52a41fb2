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
  const web = 'user: "${A:-${DB_PASSWORD:-plum}}${OPEN}", env_file: [old.env, web.env], environment: {OWN: x}';
  const files = { 'old.env': 'PLAIN="0"', 'web.env': 'KEY="Zx81kq7"\nPLAIN=1\nOWN="y"' };
  const { services, commands, summary, text, script } = await load(stack({ web }), files);

  expect(services.web.environment).toEqual({ OWN: 'x', KEY: '${WEB_ENV_KEY}' });
  expect(script).toContain("export WEB_ENV_KEY='Zx81kq7'\nexport A_VALUE='plum'\n");
  expect(commands).toEqual([step]);
  expect(summary).toContain('Set these variables in your shell: OPEN.');
  expect(summary).not.toContain('plum');
  expect(summary + text).not.toContain('Zx81kq7');
});

it('a command gets the variables only if it reads one', async () => {
  const services = { a: 'build: {args: [TAG]}', b: 'build: b', c: 'build: {target: $OWN}' };
  const { commands } = await convert(stack(services), { 'prod.env': 'TAG=1' }, { envFiles: ['/My Shop/prod.env'] });
  const run = 'swarmscope convert --run stack.yml --variables prod.env --';

  expect(commands).toEqual([
    `${run} sh -c 'docker build --tag acme/app --build-arg TAG . && docker push acme/app'`,
    'docker build --tag acme/app b && docker push acme/app',
    'docker build --tag acme/app --target "$OWN" . && docker push acme/app',
    `${run} docker stack deploy --with-registry-auth -c stack.yml myshop`,
  ]);
});

it('no step hides the registry of .env behind an example', async () => {
  const commandsWith = async (files: Files) => (await convert('services: {web: {build: .}}', files)).commands;

  expect((await commandsWith({}))[0]).toMatch(/^export REGISTRY=/);
  expect((await commandsWith({ '.env': 'REGISTRY=r.test' }))[0]).toContain(`${run} sh -c 'docker build`);
});

it('an env file that Docker refuses is replaced by its values', async () => {
  const { services, script } = await load(stack({ web: 'env_file: a.env' }), { 'a.env': 'export A=1\nB=2' });

  expect(services.web).toEqual({ image: 'acme/app', environment: ['A=${A_ENV_A}', 'B=${A_ENV_B}'] });
  expect(script).toContain("A_ENV_B='2'");
});

it('an env file can use the project’s name and the service’s own variables', async () => {
  const files = { 'a.env': 'A=${COMPOSE_PROJECT_NAME}-${OWN}' };
  const { script } = await load(stack({ web: 'env_file: a.env, environment: {OWN: x}' }), files);
  expect(script).toContain("A_ENV_A='myshop-x'");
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

it.each<YamlMap>([{ 'A; id': 'x' }, { A: { from: 1 } }, { A: '$${B:?}' }])(
  'the definitions %j are refused',
  async (section) => {
    const place = { folder: '/', env: {}, disk: { read: () => Promise.reject() } };
    await expect(writeExports({ 'x-variables': section }, [], place)).rejects.toThrow();
  },
);
