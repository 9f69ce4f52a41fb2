import { describe, expect, it } from 'vitest';
import type { Config } from '../../../api';
import type { PlainContainer } from '../../../stack/checks/cluster/manager-facts';
import { loadStack } from '../../../stack/compose/load';
import { connection } from '../../report/testing/plans';
import type { TriedConnection } from '../connection';
import { boundProxyFiles, isStandIn, reachesProxyFiles, withoutLocalConnections, withStandIns } from './stand-ins';
import { bind, containerOf, managerWith, serviceOf, taskOf } from './testing/facts';

it('leaves a swarm as it is if the manager shows nothing', () => {
  const cluster = { onManager: managerWith({}) };
  expect(withStandIns(cluster)).toBe(cluster);
});

describe('a plain container', () => {
  const swarmWith = (container: PlainContainer) =>
    withStandIns({ services: [serviceOf('cache')], onManager: managerWith({ containers: [container] }) });
  const client = { Env: ['REDIS_URL=redis://cache:6379'] };
  const ports = [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 80 } as const];

  it.each<[string, string[], PlainContainer]>([
    ['on an overlay network', ['my-app'], containerOf('my.app')],
    ["with a service's name", ['cache-id-cache'], containerOf('cache')],
    ['that has stopped', [], containerOf('app', {}, { isRunning: false })],
    ["whose settings weren't read", [], containerOf('app', {}, { settings: undefined })],
    ['elsewhere that names a service', ['app'], containerOf('app', client, { overlays: [] })],
    ['elsewhere that names a neighbour', [], containerOf('app', client, { overlays: [], localNames: ['cache'] })],
    [
      'elsewhere that names another host',
      [],
      containerOf('app', { Env: ['REDIS_URL=redis://other:6379'] }, { overlays: [] }),
    ],
    [
      'elsewhere that only publishes a port',
      [],
      containerOf('app', {}, { overlays: [], settings: { spec: { Image: 'a' }, ports, since: '' } }),
    ],
  ])('%s becomes the services %j', (_, names, container) => {
    expect(
      swarmWith(container)
        .services.filter(isStandIn)
        .map(({ Spec }) => Spec.Name),
    ).toEqual(names);
  });

  it.each<[string, boolean, Partial<TriedConnection>]>([
    ['to a service', true, {}],
    ['to a mistyped upstream', true, { kind: 'upstream', leadsTo: [] }],
    ['to a name that no service has', false, { leadsTo: [] }],
    ['to a neighbour', false, { host: 'DB' }],
    ['on its own port', false, { kind: 'port' }],
    ['that is really a service', true, { service: 'cache', kind: 'port' }],
  ])("with a connection %s is the swarm's business: %s", (_, isKept, more) => {
    const cluster = swarmWith(containerOf('app', {}, { localNames: ['db'] }));
    expect(withoutLocalConnections([connection('app', 'cache', more)], cluster)).toHaveLength(Number(isKept));
  });
});

describe("a proxy's mounted files", () => {
  const volume = { Type: 'volume', Source: 'more', Target: '/more' } as const;
  const proxy = serviceOf('gate_proxy', { Mounts: [bind('/main.conf'), bind('/sites'), bind('/logs'), volume] });
  const files = new Map([
    ['/main.conf', 'main'],
    ['/sites/empty.conf', ''],
  ]);
  const cluster = {
    services: [proxy],
    tasks: [taskOf(proxy), taskOf(proxy, 'failed')],
    configs: [] as Config[],
    onManager: managerWith({ proxyFiles: [{ owner: proxy.ID, mounts: ['/main.conf', '/sites', '/more'], files }] }),
  };

  it('become configs of the service and of its running tasks, in place of the mounts that were read', () => {
    const { services, tasks, configs } = withStandIns(cluster, [{ stack: 'shop' }]);
    const spec = services[0]?.Spec.TaskTemplate.ContainerSpec;

    expect(spec?.Mounts).toEqual([
      { Type: 'tmpfs', Target: '/sites' },
      bind('/logs'),
      { Type: 'tmpfs', Target: '/more' },
    ]);
    expect(configs.map(({ Spec }) => atob(Spec.Data ?? ''))).toEqual(['main', '\n']);
    expect(tasks.map(({ Spec }) => Spec.ContainerSpec)).toEqual([spec, proxy.Spec.TaskTemplate.ContainerSpec]);
  });

  it('stay in their bind mounts if the plan is about the proxy itself', () => {
    expect(withStandIns(cluster, [{ stack: 'gate' }]).services).toEqual([proxy]);
    expect(Object.fromEntries(boundProxyFiles(cluster, [{ stack: 'gate' }]))).toEqual({
      '/srv/main.conf': { '/srv/main.conf': 'main' },
      '/srv/sites': { '/srv/sites/empty.conf': '' },
    });
    expect(boundProxyFiles(cluster, [{ stack: 'shop' }]).size).toBe(0);
  });

  it('count as within the reach of a stack that names one of those configs', () => {
    const reaches = (name = '') => {
      const text = JSON.stringify({ services: {}, configs: { own: { external: true, name } } });
      return reachesProxyFiles(cluster, [
        { stack: 'shop', loaded: loadStack({ files: [{ name: 's.yml', text }], folder: '/', env: {} }) },
      ]);
    };
    expect(reaches(withStandIns(cluster).configs[0]?.Spec.Name)).toBe(true);
    expect(reaches('other')).toBe(false);
  });
});
