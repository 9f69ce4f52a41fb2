import { expect, it } from 'vitest';
import '../../imitations/guests/install';
import { triedConnections } from '../plan/verdict';
import { planStack } from '../report/testing/planned';
import { stackOptions } from '../run/change/testing/swarm';

const deploy = { placement: { constraints: ['node.role == manager'] } };
const proxy = { image: 'nginxproxy/nginx-proxy:1.7', volumes: ['/var/run/docker.sock:/tmp/docker.sock:ro'], deploy };

it.each([
  [{ proxy }, ['a.test', 'b.test']],
  [{}, []],
])('VIRTUAL_HOST gives routes only beside nginx-proxy', async (others, expected) => {
  const site = { image: 'nginx:1.27', environment: { VIRTUAL_HOST: 'a.test, b.test' }, deploy };
  const plan = await planStack(stackOptions({ site, ...others }));

  expect(triedConnections(plan).flatMap(({ kind, router }) => (kind === 'route' ? router : []))).toEqual(expected);
});
