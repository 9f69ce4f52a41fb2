// The settings that turn a rule on or off, or that change its fix.
import { expect, it } from 'vitest';
import { findingsOf, isReported, severitiesOf } from '../testing/findings';

const one = (web: object, rest = {}) => ({ services: { web: { image: 'acme/web', ...web } }, ...rest });
const restart_policy = { condition: 'on-failure' };

it.each([
  [{ deploy: { labels: ['traefik.http.routers.a.rule=Host(`a`)'] } }, true],
  [{ image: 'redis:7', command: 'redis-server' }, true],
  [{ image: 'redis:7', entrypoint: 'backup' }, false],
  [{ image: 'redis:7', deploy: { replicas: 0 } }, false],
])('%j is a server that should always restart: %s', (web, wanted) => {
  const deploy = { ...('deploy' in web && web.deploy), restart_policy };
  expect(isReported('restart-gives-up', one({ ...web, deploy }))).toBe(wanted);
});

it('a network label gets the stack’s prefix, unless its value is unknown', () => {
  const found = (name: string) =>
    findingsOf('wrong-network-label', one({ deploy: { labels: [`traefik.docker.network=${name}`] } }));

  expect(found('default')[0]?.fixed).toContain('network=shop_default');
  expect([...found(''), ...found('$NETWORK')]).toEqual([]);
});

it.each([
  [{ configs: ['site'] }, 'site:\n    external: true'],
  [{ networks: ['backnd'] }, '- backend'],
  [{ networks: { backnd: null } }, '\n  backnd:'],
])('the fix for the undeclared object in %j writes %j', (web, text) => {
  expect(findingsOf('undeclared', one(web, { networks: { backend: {} } }))[0]?.fixed).toContain(text);
});

it.each([
  [[], ['warning']],
  [['node.role==manager'], ['information']],
  [['node.hostname==a'], []],
  [['node.hostname!=$NODE'], []],
])('a shared volume with the constraints %j gets %j', (constraints, wanted) => {
  const user = { image: 'acme/web', volumes: ['files:/data'], deploy: { placement: { constraints } } };
  expect(severitiesOf('split-volume', { services: { a: user, b: user }, volumes: { files: {} } })).toEqual(wanted);
});

it.each([
  ['fixed', true],
  ['$LEVEL', false],
])('a command without a shell misses the container’s LEVEL=%s: %s', (LEVEL, wanted) => {
  expect(isReported('container-variable', one({ command: ['serve', '$LEVEL'], environment: { LEVEL } }))).toBe(wanted);
});

it('a lost dollar sign is doubled', () => {
  expect(findingsOf('lost-dollar', one({ command: 'pay 5$ to $ME' }))[0]?.fixed).toContain('5$$ to');
});
