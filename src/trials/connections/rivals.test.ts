import { describe, expect, it } from 'vitest';
import '../../imitations/guests/install';
import type { Labels } from '../../api';
import { english } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { assumedProxyLabel, assumedProxyStack } from '../complete/fitting/assumption';
import type { Services } from './testing/stacks';
import { client, openSwarm, routed, routedSite, traefik, traefikWith, whoami } from './testing/stacks';
import { compareAroundChange } from './try-all';
import { tryOnCopy } from './try-on-copy';

useShellLibrary();

const shared = <Fields>(service: Fields) => ({ ...service, networks: ['shared'] });
const proxy = shared(traefik());

/** Stacks by their names. */
type Stacks = Readonly<Record<string, Services>>;

async function change(before: Stacks, after: Stacks, Attachable = false) {
  const { trial, deploy } = await openSwarm();
  await trial.client.networks.create({ Name: 'shared', Driver: 'overlay', Attachable });

  for (const [stack, services] of Object.entries(before)) await deploy(services, stack);
  const compare = await compareAroundChange(trial);
  for (const [stack, services] of Object.entries(after)) await deploy(services, stack);

  const { connections, changes } = await compare();
  const of = (name: string) => connections.find(({ service, kind }) => service === name && kind !== 'port');
  return { of, changes: changes.map(({ service, kind }) => `${service} ${kind}`) };
}

describe('a route with a raised priority', () => {
  const site = (name: string, priority?: number) =>
    shared(routedSite(name, { rule: 'Host(`web.test`)', ...(priority && { priority }) }));
  const own = { proxy, web: site('web', 100) };
  const outbidding = { main: site('main', 200) };

  it('is a standby for a higher one of its own stack', async () => {
    expect((await change({ s: own }, { s: { ...own, ...outbidding } })).of('s_web')).toMatchObject({
      result: 'works',
      code: 'standby',
    });
  });

  it("stays a standby for another stack's higher one that was there before", async () => {
    const { of } = await change({ s: own, o: outbidding }, {});
    expect(of('s_web')).toMatchObject({ result: 'works', code: 'standby' });
  });

  it("fails if another stack outbids it, and advises Traefik's priorities", async () => {
    const taken = (await change({ s: own }, { o: outbidding })).of('s_web');
    expect(taken?.code).toBe('wrong-service');
    expect(taken?.fix && english(taken.fix)).toContain('a higher priority');
  });
});

it('a route fails if another stack takes one of its two host names', async () => {
  const web = shared(routedSite('web', { rule: 'Host(`a.test`) || Host(`b.test`)' }));
  const blog = shared(routedSite('blog', { rule: 'Host(`b.test`)', priority: 500 }));
  expect((await change({}, { s: { proxy, web }, o: { blog } })).of('s_web')).toMatchObject({
    result: 'fails',
    code: 'wrong-service',
  });
});

describe("a route's labels", () => {
  const web = shared(routedSite('web'));
  const changesTo = async (more: object) =>
    (await change({ s: { proxy, web } }, { s: { proxy, web: { ...web, ...more } } })).changes;

  it('fail once if they move to the containers under another name', async () => {
    expect(await changesTo({ deploy: {}, labels: routedSite('renamed').deploy.labels })).toEqual(['s_web broken']);
  });

  it("aren't lost if the containers only get them too, while the route can't be tried", async () => {
    const deploy = { ...web.deploy, replicas: 0 };
    const { of, changes } = await change(
      { s: { proxy, web } },
      { s: { proxy, web: { ...web, deploy, labels: web.deploy.labels } } },
    );
    expect(of('s_web')).toMatchObject({ result: 'not checked' });
    expect(changes).not.toContain('s_web lost');
  });
});

describe("a route on another network than the proxy's", () => {
  const site = { ...routedSite('web'), networks: ['back'] };

  it('fails, unless a standalone proxy may be on that network', async () => {
    const resultWith = async (Attachable: boolean) =>
      (await change({ o: { proxy: traefik() } }, { s: { web: Attachable ? shared(site) : site } }, Attachable)).of(
        's_web',
      )?.result;
    expect([await resultWith(false), await resultWith(true)]).toEqual(['fails', 'not checked']);
  });
});

describe("a name that only another stack's service has, on another network", () => {
  const o = { api: whoami() };
  const calling = (more = {}) => ({ app: client({ API_URL: 'http://api' }, more) });

  it('fails for a client that has only the networks of its own stack', async () => {
    expect((await change({ o }, { s: calling() })).of('s_app')).toMatchObject({
      code: 'no-shared-network',
      leadsTo: ['o_api'],
    });
  });

  it('is open for a client on a network that others may join', async () => {
    expect((await change({ o }, { s: calling({ networks: ['shared'] }) })).of('s_app')?.result).toBe('not checked');
  });

  it('is open by its full name too, if a standalone container may have that name', async () => {
    const app = client({ API_URL: 'http://o_api' }, { networks: ['shared'] });
    expect((await change({ o }, { s: { app } }, true)).of('s_app')?.result).toBe('not checked');
    expect((await change({ o }, { s: { app } })).of('s_app')?.result).toBe('fails');
  });

  it("fails if it is the client's own service, whoever may join", async () => {
    expect((await change({}, { s: { ...calling({ networks: ['shared'] }), ...o } }, true)).of('s_app')?.result).toBe(
      'fails',
    );
  });
});

describe('a route on an attachable network, in a swarm that was empty', () => {
  async function resultWith(proxyStack: string, network: string, labels = {}) {
    const { trial, deploy } = await openSwarm();
    const compare = await compareAroundChange(trial);
    await deploy({ traefik: traefik({ networks: ['front'] }, labels) }, proxyStack);
    await deploy({ traefik: traefik({ ports: ['81:80'] }) }, 'second');
    await trial.client.networks.create({ Name: network, Driver: 'overlay', Attachable: true });
    await trial.client.services.create({
      Name: 'web',
      Labels: routed(80).deploy.labels as Labels,
      TaskTemplate: { ContainerSpec: { Image: 'traefik/whoami' }, Networks: [{ Target: network }] },
    });
    await trial.pass(90_000);

    return (await compare()).connections.find(({ kind }) => kind === 'route')?.result;
  }

  it.each([
    ['is not checked, as another proxy may be there', 'o', 'outer', 'not checked'],
    ["fails if that network is a misspelling of the proxy's", 'o', 'o_frontt', 'fails'],
    ['is not checked, whatever the stack of the proxy is called', assumedProxyStack, 'outer', 'not checked'],
  ])('%s', async (_, proxyStack, network, result) => {
    expect(await resultWith(proxyStack, network)).toBe(result);
  });

  it('fails if Swarmscope has only assumed the proxy', async () => {
    expect(await resultWith('o', 'outer', { [assumedProxyLabel]: 'true' })).toBe('fails');
  });
});

it("a route in a proxy's files fails if the proxy drops it", async () => {
  const routes = `http:
  routers: {app: {rule: "Host(\`app.test\`)", service: app, middlewares: [missing]}}
  services: {app: {loadBalancer: {servers: [{url: "http://app"}]}}}`;
  const edge = traefikWith(['--providers.file.filename=/routes.yml'], { files: { '/routes.yml': routes } });
  expect((await change({}, { s: { edge, app: whoami() } })).of('s_edge')).toMatchObject({
    result: 'fails',
    code: 'proxy-error',
    fault: { kind: 'definition' },
  });
});

it('a copy for one stack also tries the other services that its caller selects', async () => {
  const { trial, deploy } = await openSwarm();
  for (const stack of ['s', 'o']) await deploy({ app: client({ API_URL: 'http://api' }), api: whoami() }, stack);

  const tried = await tryOnCopy({
    cluster: await readCluster(trial.client),
    host: nodeTimers,
    stack: 's',
    alsoTries: () => true,
  });
  expect(tried.map(({ service }) => service).sort()).toEqual(['o_app', 's_app']);
});
