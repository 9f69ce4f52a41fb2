import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { client, postgres, traefik } from '../connections/testing/stacks';
import type { ListedPlan, PlanOptions } from '../report/testing/planned';
import { planStack } from '../report/testing/planned';
import { stackOptions, swarmAfter } from '../run/change/testing/swarm';
import { outagesOf } from './outages';
import { listedIn } from './verdict';

useShellLibrary();

async function planChange(before: object, after: object, more: Partial<PlanOptions> = {}) {
  return planStack({ ...stackOptions(after), cluster: await swarmAfter(before), ...more });
}

const problemsIn = (plan: ListedPlan, ...codes: string[]) =>
  listedIn(plan)
    .filter(({ problem }) => codes.includes(problem.code))
    .map(({ level, problem }) => `${level} ${problem.services}`);

it('a new name for an existing database is a doubt, and its client is only partly checked', async () => {
  const stack = (name: string) => ({
    api: client({ URL: `postgres://db:5432/${name}` }),
    old: client({ URL: 'postgres://db:5432/books' }),
    db: postgres({
      environment: { POSTGRES_PASSWORD: 'x', POSTGRES_DB: name },
      volumes: ['data:/var/lib/postgresql/data'],
    }),
  });
  const plan = await planChange(stack('books'), stack('ledger'));

  expect(problemsIn(plan, 'first-start-setting')).toEqual(['doubt shop_db']);
  expect(plan.connections?.filter(({ isPartial }) => isPartial)).toMatchObject([
    { service: 'shop_api', code: 'first-start-setting' },
  ]);
});

it('the first password of a server harms only the clients that can’t have it', async () => {
  const URL = 'redis://queue:6379';
  const stack = (command: string, login: string) => ({
    queue: { image: 'redis:7', command },
    api: client({ URL: `redis://${login}queue:6379` }),
    prepared: client({ URL, KEY: 'medlar' }),
    mounted: client({ URL }, { volumes: ['data:/app/config:ro'] }),
    worker: client({ URL, MAIL_PASSWORD: 'other' }),
  });
  const locked = stack('--requirepass medlar', ':medlar@');
  const codes = ['broken-connection', 'unchecked-connection'];

  expect(problemsIn(await planChange(stack('--port 6379', ''), locked), ...codes)).toEqual([
    'harm shop_worker',
    'doubt shop_mounted',
  ]);
  expect(problemsIn(await planChange(locked, stack('--requirepass medlar --port 6379', ':medlar@')), ...codes)).toEqual(
    [],
  );
});

function site(name: string, { rule = `Host(\`${name}.test\`)`, port = 3000, image = 'acme/site:1' } = {}) {
  const labels = [
    'traefik.enable=true',
    `traefik.http.routers.${name}.rule=${rule}`,
    `traefik.http.services.${name}.loadbalancer.server.port=${port}`,
  ];
  return { [name]: { image, deploy: { labels } } };
}

it('a host name is lost only if its service stays and no route takes it', async () => {
  const names = ['typo', 'more', 'pattern', 'pruned', 'bare'];
  const before = Object.assign({ proxy: traefik() }, ...names.map((name) => site(name)));
  const after = {
    proxy: traefik(),
    ...site('typo', { rule: 'Host(`tpyo.test`)' }),
    ...site('more', { rule: 'Host(`new.test`) || Host(`more.test`)' }),
    ...site('pattern', { rule: 'HostRegexp(`^pat.+`)' }),
    bare: { image: 'acme/site:1' },
  };
  const plan = await planChange(before, after, { prune: true });

  expect(listedIn(plan).flatMap(({ code, message }) => (code === 'lost-host' ? english(message) : []))).toEqual([
    'Requests for typo.test no longer reach shop_typo.',
    'Requests for bare.test no longer reach shop_bare.',
  ]);
});

it('a route that leaves its port is a doubt, unless its server changes too', async () => {
  const before = { proxy: traefik(), ...site('left'), ...site('released'), ...site('same') };
  const after = {
    ...before,
    ...site('left', { port: 3001 }),
    ...site('released', { port: 3001, image: 'acme/site:2' }),
  };

  expect(problemsIn(await planChange(before, after), 'changed-port')).toEqual(['doubt shop_left']);
});

it('a failing service has data to lose if it is presumed to work', async () => {
  const deploy = { placement: { constraints: ['node.role==manager'] } };
  const crashing = { image: 'alpine', command: 'false', volumes: ['data:/data'], deploy };
  const pending = { ...crashing, deploy: { placement: { constraints: ['node.labels.a==b'] } } };
  const before = { crashing, pending, kept: crashing, same: crashing };
  const after = {
    crashing: { ...crashing, volumes: [] },
    pending: { ...pending, volumes: [] },
    kept: { ...crashing, hostname: 'a' },
    same: crashing,
  };

  expect(problemsIn(await planChange(before, after, { isPresumedWorking: true }), 'data-left-behind')).toEqual([
    'harm shop_crashing',
    'harm shop_pending',
  ]);
  expect(problemsIn(await planChange(before, after), 'data-left-behind')).not.toContain('harm shop_pending');
});

it('an image needs a recorded platform that the nodes have, unless they are invented', async () => {
  const recorded = {
    'acme/arm:1': { platforms: ['linux/arm64/v8', 'linux/arm/v7'] },
    'acme/both:1': { platforms: ['linux/arm64', 'linux/amd64'] },
  };
  const images = JSON.stringify({ recorded });
  const services = { arm: { image: 'acme/arm:1' }, both: { image: 'acme/both:1' }, later: { image: 'acme/arm:2' } };

  expect((await planChange({}, services, { images })).failures).toMatchObject([{ service: 'shop_arm' }]);
  expect((await planStack({ ...stackOptions(services), images })).failures).toEqual([]);
});

it('an own image with "invalid" in its name can be pulled', async () => {
  const own = ['acme/invalid-mail-filter:1', 'acme/app:fix-invalid-token'];
  const plan = await planStack(
    stackOptions({ a: { image: own[0] }, b: { image: own[1] }, official: { image: 'nginx:invalid' } }),
  );

  expect(plan.failures).toMatchObject([{ service: 'shop_official' }]);
  expect(plan.assumedImages).toEqual(own);
});

it('replicas without a health check have an outage if their described start is slower than their update', async () => {
  const outagesWith = async (startTime: string) => {
    const images = JSON.stringify([{ name: 'acme/slow', ports: [80], startTime }]);
    const api = (tag: number) => ({
      api: { image: `acme/slow:${tag}`, deploy: { replicas: 2, update_config: { delay: '5s' } } },
    });
    return outagesOf(await planChange(api(1), api(2), { images }));
  };

  expect((await outagesWith('45s'))[0]?.milliseconds).toBeGreaterThan(30_000);
  expect(await outagesWith('1s')).toEqual([]);
});
