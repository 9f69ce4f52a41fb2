import { expect, it } from 'vitest';
import type { Service } from '../../api';
import { english } from '../../formats/message';
import { serviceOf } from '../manager/testing/facts';
import { newTask, oldTask, rollout } from '../report/testing/plans';
import type { TrialService } from './evidence';
import { staleProxies } from './warnings-of-proxies';

const enabled = { 'traefik.enable': 'true' };
const traefik = (tag = 'v3.6', more = {}) => serviceOf('proxy', { Image: `traefik:${tag}` }, more);
const web = (Labels: Record<string, string> = enabled) => serviceOf('web', {}, { Labels });

function warningFor(service: Service, proxy = traefik(), task = oldTask(1_000)): string {
  const name = service.Spec.Name;
  const changed = { name, after: service, stopped: [{}], isReplaced: false, rollout: rollout(name, [2, 1, 1], task) };
  const all = new Map([service, proxy].map((one) => [one.ID, one]));
  return [...staleProxies([changed as unknown as TrialService], all)].map(({ message }) => english(message)).join();
}

it.each([
  ['1.7', 'traefik.backend.loadbalancer.swarm=true'],
  ['v2.11', 'traefik.docker.lbswarm=true'],
  ['v3.6', 'traefik.swarm.lbswarm=true'],
])('advises the label that Traefik %s knows', (tag, label) => {
  expect(warningFor(web(), traefik(tag))).toContain(label);
});

it('warns about a service that has only a router', () => {
  expect(warningFor(web({ 'traefik.http.routers.web.rule': 'Host(`a`)' }))).toContain('Requests to web can fail');
});

it.each<[string, ...Parameters<typeof warningFor>]>([
  ['has no route', web({})],
  ['uses its virtual IP', web({ ...enabled, 'traefik.swarm.lbswarm': 'true' })],
  ['shares no network with Traefik', web(), traefik('v3.6', { TaskTemplate: { Networks: [] } })],
  ['is Traefik itself', traefik('v3.6', { Labels: enabled })],
  ['keeps its task', web(), traefik(), oldTask()],
  ['stops only a task that is new', web(), traefik(), { ...newTask(1_000), stopAt: 2_000 }],
])('gives no warning if a service %s', (_, ...setup) => {
  expect(warningFor(...setup)).toBe('');
});
