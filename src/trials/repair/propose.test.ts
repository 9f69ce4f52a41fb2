import { describe, expect, it } from 'vitest';
import type { Labels, Service } from '../../api';
import { english } from '../../formats/message';
import { inLabel, placeName } from '../../formats/place';
import type { TriedConnection } from '../connections/connection';
import { withRepairHints } from './hints';
import { needsRepair, proposeSteps } from './propose';
import { repairTitle } from './steps';
import { SwarmSpecs } from './swarm-specs';
import { serviceOn, swarmOf, tried } from './testing/specs';

function proposals(connection: TriedConnection, services: Service[], others: TriedConnection[] = []): string[] {
  const steps = proposeSteps(swarmOf(...services), connection, [connection, ...others]);
  return steps.map((step) => english(repairTitle([step])));
}

const route = (more: Partial<TriedConnection>) =>
  tried({
    kind: 'route',
    host: 's_web',
    router: 'web',
    proxy: 'p_proxy',
    declaredIn: inLabel('traefik.http.routers.web.rule'),
    leadsTo: ['s_web'],
    ...more,
  });
const web = (...networks: string[]) => serviceOn('s_web', networks);
const db = (...networks: string[]) => serviceOn('s_db', networks);
const proxy = (...networks: string[]) => serviceOn('p_proxy', networks);
const cutOff = tried({ code: 'no-shared-network' });
const cutOffRoute = route({ code: 'no-shared-network' });

it('a step says that its network is internal', () => {
  const titleWith = (Internal: boolean) => {
    const swarm = new SwarmSpecs([web(), db('vault')], [{ Id: 'vault', Name: 'vault', Internal }]);
    return english(repairTitle(proposeSteps(swarm, cutOff, [cutOff])));
  };

  expect(titleWith(true)).toBe('Add s_web to the internal network vault');
  expect(titleWith(false)).toBe('Add s_web to the network vault');
});

it.each<[string, boolean, Partial<TriedConnection>]>([
  ['a name that no service has', true, { code: 'unknown-name' }],
  ["a port that the image doesn't expose", true, { result: 'works', code: 'other-port' }],
  ['labels on the containers', true, { code: 'misplaced-labels' }],
  ['a proxy that is down and names an unknown host', true, { code: 'no-task', hops: [], leadsTo: [] }],
  ['a proxy that is down and names a service', false, { code: 'no-task', hops: [] }],
  ['a client that is down', false, { code: 'no-task', leadsTo: [] }],
  ['a connection that works', false, { result: 'works' }],
])('an open result with %s needs a repair: %s', (_, expected, more) => {
  expect(needsRepair(tried({ result: 'not checked', ...more }))).toBe(expected);
});

it.each<[string, Partial<TriedConnection>]>([
  ['is not known to fail', { result: 'not checked' }],
  ['belongs to a service that is gone', { service: 's_old' }],
  ['leads to a service that is gone', { leadsTo: ['s_old'] }],
  ['fails because tasks are outdated', { fault: { kind: 'tasks' } }],
  ['blames labels that have moved since', { code: 'misplaced-labels' }],
])('nothing is proposed for a connection that %s', (_, more) => {
  expect(proposals({ ...cutOff, ...more }, [web('s_front'), db('s_back')])).toEqual([]);
});

describe('a missing network', () => {
  const clientJoins = 'Add s_web to the network s_back';
  const serverJoins = 'Add s_db to the network s_front';

  it('is first joined by the client, so that the database stays inside', () => {
    expect(proposals(cutOff, [web('s_front'), db('s_back')])).toEqual([clientJoins, serverJoins]);
  });

  it('is first joined by a server that names no network', () => {
    expect(proposals(cutOff, [web('s_front'), db('s_default')])[0]).toBe(serverJoins);
  });

  it('is first joined by a server that several clients miss', () => {
    const firstBeside = (more: Partial<TriedConnection>) =>
      proposals(
        cutOff,
        [web('s_front'), db('s_back'), serviceOn('s_job', ['s_front'])],
        [{ ...cutOff, service: 's_job', ...more }],
      )[0];

    expect(firstBeside({})).toBe(serverJoins);
    expect(firstBeside({ leadsTo: ['s_cache'] })).toBe(clientJoins);
  });

  it.each([
    ['the server has a neighbour', [web('s_front'), serviceOn('s_job', ['s_default'])]],
    ['the client has several networks', [web('s_front', 's_more')]],
  ])('is joined by the server that names none, even if %s', (_, services) => {
    expect(proposals(cutOff, [db('s_default'), ...services])[0]).toBe(serverJoins);
  });

  it.each([
    ['another client reaches the server', [web('s_front'), serviceOn('s_job', ['s_default'])]],
    ["the client's network is external", [web('edge')]],
  ])('is still joined by the client if %s', (_, services) => {
    const other = tried({ service: 's_job', result: 'works' });
    expect(proposals(cutOff, [db('s_default'), ...services], [other])[0]).toBe('Add s_web to the network s_default');
  });

  it('is joined by a proxy that misses several of its routes', () => {
    const services = [web('edge'), db('edge'), proxy('other')];
    expect(proposals(cutOffRoute, services)[0]).toBe('Add s_web to the network other');
    expect(proposals(cutOffRoute, services, [{ ...cutOffRoute, service: 's_db' }])[0]).toBe(
      'Add p_proxy to the network edge',
    );
  });

  it("is the labelled one, then the stack's own, an external one, and another stack's", () => {
    const labelled = serviceOn('s_web', [], { 'traefik.swarm.network': 'p_named' });
    expect(proposals(cutOffRoute, [labelled, proxy('p_own', 'edge', 's_front', 'p_named')])).toEqual(
      ['p_named', 's_front', 'edge', 'p_own'].map((network) => `Add s_web to the network ${network}`),
    );
  });

  it('replaces a misspelt external network, unless another stack uses that', () => {
    const services = [web('publik'), db('publik'), proxy('edge', 'public')];
    const respelling = 'Change the network publik of s_web to public';

    expect(proposals(cutOffRoute, services)[0]).toBe(respelling);
    expect(proposals(cutOffRoute, [...services, serviceOn('o_app', ['publik'])])).not.toContain(respelling);
  });

  it('is joined by the service that declares the route, wherever that leads', () => {
    expect(proposals({ ...cutOffRoute, leadsTo: ['s_db'] }, [web(), db(), proxy('edge')])).toEqual([
      'Add s_web to the network edge',
    ]);
  });

  it("isn't created under a name that is taken", () => {
    expect(proposals(cutOff, [web(), db()])).toEqual(['Add s_db to a new network s_db-net']);
    expect(proposals(cutOff, [web(), db(), serviceOn('other', ['s_db-net'])])).toEqual([]);
  });

  it("isn't proposed for a client that shares one with its server", () => {
    expect(proposals(cutOff, [web('s_back'), db('s_back')])).toEqual([]);
  });
});

describe('a route over the wrong network', () => {
  const proposalsWith = (labels: Labels) =>
    proposals(route({ code: 'wrong-network' }), [serviceOn('s_web', ['s_back', 'edge'], labels), proxy('edge')]);

  it('gets the label of a new Traefik, or else that of an old one', () => {
    expect(proposalsWith({})).toEqual([
      'Add the label traefik.swarm.network=edge to s_web',
      'Add the label traefik.docker.network=edge to s_web',
    ]);
  });

  it('has its own label corrected, unless that is right', () => {
    expect(proposalsWith({ 'traefik.docker.network': 'back' })).toEqual([
      'Change "back" to "edge" in traefik.docker.network',
    ]);
    expect(proposalsWith({ 'traefik.docker.network': 'edge' })).toEqual([]);
  });
});

describe('the port of a route', () => {
  const portLabel = (name: string) => `traefik.http.services.${name}.loadbalancer.server.port`;

  function correctedIn(labels: Labels): string[] {
    const refused = route({ code: 'port-not-served', hops: [{ port: 81 }], servedPorts: [80] });
    return proposeSteps(swarmOf(serviceOn('s_web', [], labels)), refused, []).flatMap((step) =>
      step.kind === 'port' ? `${placeName(step.place)}: ${step.from} to ${step.to}` : [],
    );
  }

  it("is corrected in the labels that have it, first in that of the router's namesake", () => {
    const labels = { [portLabel('admin')]: '81', [portLabel('metrics')]: '9100', [portLabel('web')]: '81' };
    expect(correctedIn(labels)).toEqual([`${portLabel('web')}: 81 to 80`, `${portLabel('admin')}: 81 to 80`]);
  });

  it('is corrected in the only label, whatever that says', () => {
    expect(correctedIn({ [portLabel('web')]: 'http' })).toEqual([`${portLabel('web')}: http to 80`]);
  });

  it("is added for the service that the router names, and only for Traefik's routers", () => {
    const site = serviceOn('s_web', [], { 'traefik.http.routers.web.service': 'site' }, { Image: 'nginx:1.27' });
    const portless = route({ code: 'missing-port-label' });

    expect(proposals(portless, [site])).toEqual([`Add the label ${portLabel('site')}=80 to s_web`]);
    expect(proposals({ ...portless, declaredIn: inLabel('caddy') }, [site])).toEqual([]);
  });
});

describe('a host that no service has', () => {
  const unknown = tried({ code: 'unknown-name', host: 'cachee', leadsTo: [] });

  it.each([
    ['a service of its stack', serviceOn('s_cache', []), ['Change "cachee" to "cache" in DB_HOST']],
    ['a service on its network', serviceOn('cache', ['edge']), ['Change "cachee" to "cache" in DB_HOST']],
    ["no service that the client can't reach", serviceOn('cache', []), []],
  ])('becomes the name of %s', (_, server, expected) => {
    expect(proposals(unknown, [web('edge'), server])).toEqual(expected);
  });

  it("doesn't become the client's own name", () => {
    expect(proposals({ ...unknown, host: 'webb' }, [web('edge')])).toEqual([]);
  });

  it('is no misspelling of a distant service, if neither has a stack', () => {
    const services = [serviceOn('web', []), serviceOn('cache', [])];
    expect(proposals({ ...unknown, service: 'web' }, services)).toEqual([]);
  });

  it('becomes the full name of the service that is meant, if the client can reach that', () => {
    const meant = { ...unknown, host: 'store', leadsTo: ['o_db'] };

    expect(proposals(meant, [web('edge'), serviceOn('o_db', ['edge'])])).toEqual([
      'Change "store" to "o_db" in DB_HOST',
    ]);
    expect(proposals(meant, [web('edge'), serviceOn('o_db', [])])).toEqual([]);
  });

  it("isn't corrected in a route", () => {
    expect(proposals({ ...unknown, kind: 'route' }, [web(), serviceOn('s_cache', [])])).toEqual([]);
  });
});

describe('a name in a router', () => {
  const gate = serviceOn(
    'p_proxy',
    [],
    {
      'traefik.http.middlewares.guard.basicauth.users': 'a',
      'traefik.http.middlewares.guards.basicauth.users': 'b',
      'traefik.http.middlewares.zip.compress': 'true',
      'traefik.http.services.site.loadbalancer.server.port': '80',
    },
    { Args: ['--entrypoints.secure.address=:443'], Env: ['TRAEFIK_ENTRYPOINTS_PLAIN_ADDRESS=:80'] },
  );

  function proposalsWith(option: string, value: string): string[] {
    const own = serviceOn('s_web', [], { [`traefik.http.routers.${option}`]: value });
    return proposals(route({ code: 'proxy-error', fault: { kind: 'definition' } }), [own, gate]);
  }

  it.each([
    ['web.entrypoints', 'secur', '"secur" to "secure"'],
    ['web.entryPoints', 'plan', '"plan" to "plain"'],
    ['web.middlewares', 'guard@swarm, zipp@swarm', '"zipp" to "zip"'],
    ['web.service', 'sit', '"sit" to "site"'],
  ])('is corrected in %s=%s', (option, value, change) => {
    expect(proposalsWith(option, value)).toEqual([`Change ${change} in traefik.http.routers.${option}`]);
  });

  it.each([
    ['is in another router', 'admin.middlewares', 'zipp'],
    ['resembles only a name of another kind', 'web.service', 'zipp'],
    ['resembles nothing', 'web.middlewares', 'limit'],
    ['is in the rule', 'web.rule', 'zipp'],
  ])('stays if it %s', (_, option, value) => {
    expect(proposalsWith(option, value)).toEqual([]);
  });
});

describe('the hints for a map', () => {
  const swarm = swarmOf(web('s_front'), db('s_back'));
  const hopeless = tried({ code: 'other-password' });
  const working = tried({ result: 'works' });

  it('name the service that has to change, and leave connections without a proposal alone', () => {
    expect(withRepairHints(swarm, [cutOff, hopeless, working])).toEqual([
      { ...cutOff, mayBeRepaired: true, toChange: 's_web' },
      hopeless,
      working,
    ]);
  });

  it('mark every failure after the first hundred, but no mere doubt', () => {
    const doubt = tried({ result: 'works', code: 'other-port' });
    const all = [...Array.from({ length: 100 }, () => [working, hopeless]).flat(), hopeless, doubt];
    const hints = withRepairHints(swarm, all).map(({ mayBeRepaired = false }) => mayBeRepaired);

    expect(hints.slice(-3)).toEqual([false, true, false]);
  });
});

it.each<[Labels, Partial<TriedConnection>, number]>([
  [{}, {}, 1],
  [{ 'traefik.enable': 'false' }, {}, 0],
  [{}, { kind: 'upstream' }, 0],
])('a dropped route with %j and %j gets traefik.enable %i times', (labels, more, count) => {
  const found = proposals(route({ code: 'proxy-error', ...more }), [serviceOn('s_web', [], labels), proxy()]);
  expect(found).toEqual(Array(count).fill('Add the label traefik.enable=true to s_web'));
});
