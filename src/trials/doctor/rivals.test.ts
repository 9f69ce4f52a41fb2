import { expect, it } from 'vitest';
import type { Config, Service } from '../../api';
import { serviceOn } from '../repair/testing/specs';
import { findFileProxies, findRivals } from './rivals';

function cacheOn(Target: string): Service {
  const service = serviceOn('shop_cache', []);
  const TaskTemplate = { ...service.Spec.TaskTemplate, Networks: [{ Target, Aliases: ['cache'] }] };
  return { ...service, Spec: { ...service.Spec, TaskTemplate } };
}

it.each([
  ['tries a client of its full name, with which it shares no network', 'shop_cache', 'other', 'inner', true],
  ['tries a client of its short name, whose network it has left', 'cache', 'shared', 'inner', true],
  ['leaves out a client of its short name, whose network it was never on', 'cache', 'other', 'inner', false],
  ['leaves out a client that still reaches it', 'cache', 'shared', 'shared', false],
])("a stack's examination %s", (_, host, clientNetwork, ownNetwork, isRival) => {
  const cache = { ...cacheOn(ownNetwork), PreviousSpec: cacheOn('shared').Spec };
  const client = serviceOn('mail_sender', [clientNetwork], {}, { Env: [`REDIS_URL=redis://${host}:6379`] });

  expect([...findRivals([cache], [cache, client])]).toEqual(isRival ? [client] : []);
});

it.each([
  ['its name on a shared network', 'cache', 'shared', {}, true],
  ['its name on a network that it has left', 'cache', 'inner', {}, true],
  ['a service that it no longer has', 'shop_gone', 'inner', {}, true],
  ['another stack’s service', 'mail_cache', 'shared', {}, false],
  ['an outside host', 'example.com', 'shared', {}, false],
  ['an outside host, beside unread files', 'example.com', 'shared', { Mounts: [{ Target: '/etc/nginx' }] }, true],
])("a stack's examination decides about a proxy whose config has %s", (_, host, ownNetwork, more, isTried) => {
  const Configs = [{ ConfigID: 'site', ConfigName: 'site' }];
  const proxy = serviceOn('mail_web', ['shared'], {}, { Image: 'nginx:1.27', Configs, ...more });
  const configs = [{ Spec: { Name: 'site', Data: btoa(`proxy_pass http://${host};`) } } as Config];
  const services = [cacheOn(ownNetwork), proxy, serviceOn('mail_cache', ['shared'])];

  expect([...findFileProxies('shop', { services, configs })]).toEqual(isTried ? [proxy] : []);
});

it.each([
  ['tries a service with the same host', 'shop.test', true],
  ['leaves out a service that only has the same image', 'mail.test', false],
])("a stack's examination %s", (_, host, isRival) => {
  const routed = (name: string, site: string) =>
    serviceOn(name, ['edge'], {
      [`traefik.http.routers.${name}.rule`]: `Host(\`${site}\`)`,
      'com.docker.stack.image': 'nginx:1.27',
    });
  const own = routed('shop_web', 'shop.test');
  const other = routed('mail_web', host);

  expect([...findRivals([own], [own, other])]).toEqual(isRival ? [other] : []);
});
