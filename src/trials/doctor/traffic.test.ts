import { expect, it } from 'vitest';
import type { Service, Task } from '../../api';
import { findTraffic, listVisitsSince } from './traffic';

const task = { CreatedAt: '1970-01-01T00:00:00Z', UpdatedAt: '1970-01-01T00:00:00Z', Status: {} } as Task;
const start = 100_000;

type Request = [second: number, path: string, status: number, router?: string];

function listFailures(requests: Request[], isOwn = false): string[] {
  const proxy = { id: 'p', name: 'edge_traefik', isOwn };
  const lines = requests.map(([second, path, status, router = 'web@swarm'], at) => ({
    time: start + second * 1_000,
    text: `203.0.113.1 - - [10/Jan/2027:10:00:00 +0000] "GET ${path} HTTP/1.1" ${status} 1 "-" "-" ${at + 1} "${router}" "-" 3ms`,
  }));
  return listVisitsSince([{ lines, isCut: false, task, proxy }], { proxies: [proxy], routers: ['web'] }, start)
    .filter(({ isFailure }) => isFailure)
    .map(({ path, status }) => `${status} ${path}`);
}

const good: Request = [-5, '/', 200];

it.each<[string, Request[], string[]]>([
  ['an error after the first write', [good, [1, '/', 502]], ['502 /']],
  ['no error from before it', [[-6, '/', 502], good], []],
  ['no page that was failing before', [good, [-1, '/old', 500], [1, '/old', 500], [2, '/new', 500]], ['500 /new']],
  ['no error of another stack', [good, [1, '/', 502, 'blog@swarm']], []],
  ['the proxy’s 404 for a page that worked', [good, [1, '/', 404, '-']], ['404 /']],
  ['no 404 of a scanner', [good, [1, '/.env', 404, '-']], []],
  ['no 404 for an unknown host that came before too', [[-6, '/', 404, '-'], good, [1, '/', 404, '-']], []],
  ['no 404 of the application', [good, [1, '/', 404]], []],
])('the visitors’ failures have %s', (_, requests, failures) => {
  expect(listFailures(requests)).toEqual(failures);
});

it('a proxy of the stack itself answers for all its routes', () => {
  expect(listFailures([good, [1, '/', 502, 'blog@file']], true)).toEqual(['502 /']);
});

it('a stack’s requests come from the first proxy on their way', () => {
  const serviceOf = (Name: string, Image: string, network: string, Labels = {}) =>
    ({
      ID: Name,
      Spec: {
        Name,
        Labels: { 'com.docker.stack.namespace': Name.split('_')[0], ...Labels },
        EndpointSpec: { Ports: [{ TargetPort: 80 }] },
        TaskTemplate: { ContainerSpec: { Image }, Networks: [{ Target: network }] },
      },
    }) as unknown as Service;
  const web = serviceOf('shop_web', 'nginx', 'edge', { 'traefik.http.routers.Web.rule': 'Host(`a.test`)' });
  const far = serviceOf('far_traefik', 'traefik:v3', 'other');

  expect(findTraffic([web, far, serviceOf('edge_traefik', 'traefik:v3', 'edge')], 'shop', [])).toMatchObject({
    proxies: [{ name: 'edge_traefik', isOwn: false }],
    routers: ['web'],
  });
  expect(findTraffic([web, far], 'shop', []).proxies).toMatchObject([{ name: 'shop_web', isOwn: true }]);
});
