// `plan`, `check` and `doctor` follow what the project file says about deploying.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { check } from './check/command';
import { readWaitTarget } from './doctor-project';
import { plan } from './plan';
import { sh } from './sh/command';
import { run } from './testing/run';
import { servedSwarm } from './testing/served-swarm';

/** Serves one swarm under the contexts `live`, `qa` and `other`. */
async function openProject(files: Readonly<Record<string, string>>) {
  const { host, client } = await servedSwarm();
  const contexts = ['live', 'qa', 'other'].map((Name) => [
    `contexts/meta/${createHash('sha256').update(Name).digest('hex')}/meta.json`,
    JSON.stringify({ Name, Endpoints: { docker: { Host: host } } }),
  ]);
  vi.stubEnv('DOCKER_CONFIG', folderWith(Object.fromEntries(contexts)));
  onTestFinished(() => void vi.unstubAllEnvs());

  const folder = folderWith({ '.git/HEAD': '', ...files });
  const enter = () => vi.spyOn(process, 'cwd').mockReturnValue(folder);
  const ask = (command: typeof plan, ...args: string[]) => enter() && run(command, ...args);
  return {
    enter,
    ask,
    write: (name: string, text: string) => fs.writeFileSync(`${folder}/${name}`, text),
    async deployWithDocker(file: string) {
      const place = { cwd: folder, stdout() {}, stderr() {} };
      expect(await sh(['--host', host, '-c', `docker stack deploy -d -c ${file} shop`], place)).toBe(0);
      await client.lab.step({ milliseconds: 60_000 });
    },
  };
}

const stackOf = (...names: string[]) =>
  JSON.stringify({ services: Object.fromEntries(names.map((name) => [name, { image: `acme/${name}:1` }])) });

const twoSwarms = {
  'swarmscope.yml': `
stacks:
  shop: live.yml
  shop-qa: {name: shop, files: qa.yml, swarm: qa}
  mail: {files: mail.yml, swarm: qa}
swarms:
  main: {context: live, prune: true, url: "https://shop.example.test/"}`,
  'live.yml': stackOf('web'),
  'qa.yml': stackOf('web', 'debug'),
  'mail.yml': stackOf('smtp'),
  'old.yml': stackOf('web', 'old'),
};

it('plan takes the stacks and the settings of the context’s swarm, and an option overrides those', async () => {
  const { ask, deployWithDocker } = await openProject(twoSwarms);
  await deployWithDocker('old.yml');
  async function listChanges(...args: string[]) {
    const report = JSON.parse((await ask(plan, '--format', 'json', '--context', ...args)).out);
    const plans: { services: { service: string; change: string }[] }[] = report.stacks ?? [report];
    const changes = plans.flatMap(({ services }) => services).filter(({ service }) => service !== 'shop_web');
    return changes.map(({ service, change }) => `${change} ${service}`).sort();
  }

  expect(await listChanges('live')).toEqual(['remove shop_old']);
  expect(await listChanges('live', '--prune=false')).toEqual(['leave shop_old']);
  expect(await listChanges('qa')).toEqual(['create mail_smtp', 'create shop_debug', 'leave shop_old']);
  expect(await listChanges('qa', '--stack', 'shop', '--prune')).toEqual(['create shop_debug', 'remove shop_old']);

  expect((await ask(plan, '--context', 'live', '--stack', 'mail')).err).toContain('only in the swarm qa');
  expect(await ask(plan, '--context', 'other')).toMatchObject({ status: 2, err: expect.stringContaining('live, qa') });
});

it('doctor --wait takes the only stack and the site of a named context', async () => {
  (await openProject(twoSwarms)).enter();
  const urls = ['https://shop.example.test/'];

  expect(await readWaitTarget({ context: 'live' }, undefined)).toEqual({ stack: 'shop', urls });
  expect((await readWaitTarget({ context: 'live', url: ['http://a.test/'] }, 'shop')).urls).toEqual(['http://a.test/']);
  for (const place of [{}, { host: 'unix:///none' }, { context: 'qa' }])
    expect(await readWaitTarget(place, 'shop')).toEqual({ stack: 'shop', urls: [] });
  await expect(readWaitTarget({ context: 'qa' }, undefined)).rejects.toThrow('name of a stack: shop, mail');
});

it('an edited config and a job’s order count as the project’s deployer treats them', async () => {
  const listed = 'stacks: {shop: shop.yml}\n';
  const { ask, write, deployWithDocker } = await openProject({
    'shop.yml': `
services:
  web: {image: "acme/web:1", configs: [site], depends_on: [migrate]}
  migrate: {image: alpine, command: "true", deploy: {mode: replicated-job}}
configs: {site: {file: site}}`,
    site: 'old',
  });
  await deployWithDocker('shop.yml');
  write('site', 'new');

  for (const [settings, script, isDocker] of [
    ['', '', true],
    ['', 'swarmscope deploy --context live -c shop.yml shop', false],
    ['swarms: {main: {context: live}}', '', false],
    ['swarms: {main: {context: live}}', 'docker stack deploy -c shop.yml shop', true],
  ] as const) {
    write('swarmscope.yml', listed + settings);
    write('deploy.sh', script);
    const checked = await ask(check, '--context', 'live', '--notes');
    const planned = await ask(plan, '--context', 'live');

    for (const { status, out } of [checked, planned])
      expect([status, /swarmscope deploy\..*\[fixed-contents\]/s.test(out)], out).toEqual([Number(isDocker), isDocker]);
    expect(checked.out.includes('ignores "depends_on"')).toBe(isDocker);
    expect(planned.out).not.toMatch(/rpc error|from daemon/);
  }
});

it('a failed job is judged by its new run, which follows its prerequisites and precedes its service', async () => {
  const stackWith = (command: string) => `
services:
  web: {image: "nginx:1.27", depends_on: [migrate]}
  migrate:
    image: alpine
    command: [sh, -c, "${command}"]
    depends_on: [db]
    deploy: {mode: replicated-job, restart_policy: {condition: none}}
  db: {image: "redis:7"}`;
  const { ask, write, deployWithDocker } = await openProject({
    'swarmscope.yml': 'stacks: {shop: shop.yml}\nswarms: {main: {}}',
    'shop.yml': stackWith('exit 1'),
  });
  await deployWithDocker('shop.yml');
  const planWith = (command: string) => {
    write('shop.yml', stackWith(command).replace('nginx:1.27', 'nginx:1.28').replace('redis:7', 'redis:8'));
    return ask(plan, '--context', 'live', '--stack', 'shop', '--verbose');
  };

  const failing = await planWith('echo ERROR no column; exit 3');
  expect([failing.status, failing.out]).toEqual([1, expect.stringContaining('exits with 3: ERROR no column')]);

  const { status, out } = await planWith('sleep 20');
  const startOf = (image: string) => Number(new RegExp(`.*${image}\\S* on \\S+ from ([\\d.]+)s`).exec(out)?.[1]);
  expect(status, out).toBe(0);
  expect(startOf('alpine'), out).toBeGreaterThan(startOf('redis:8'));
  expect(startOf('nginx:1.28'), out).toBeGreaterThan(startOf('alpine') + 20);
});
