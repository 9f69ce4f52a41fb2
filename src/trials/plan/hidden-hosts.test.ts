import { expect, it } from 'vitest';
import { hiddenValue } from '../../formats/credentials';
import { planStack } from '../report/testing/planned';
import { stackOptions, swarmAfter } from '../run/change/testing/swarm';

const services = (API_URL: string) => ({
  app: { image: 'acme/app', environment: { API_URL } },
  api: { image: 'traefik/whoami' },
});

it.each([
  ['nothing', 'http://api', 'works'],
  ['only a password', `http://me:${hiddenValue}@api`, 'works'],
  ['the host', hiddenValue, 'not checked'],
])("if a snapshot hides %s of an address, the connection's earlier result is right", async (_, running, before) => {
  const cluster = await swarmAfter(services(running));
  const { connections } = await planStack({ ...stackOptions(services('http://me:plum@api')), cluster });

  expect(connections).toMatchObject([{ result: 'works', before }]);
});

it("a connection whose visible address changes to another service's has worked before", async () => {
  const next = { image: 'traefik/whoami' };
  const cluster = await swarmAfter({ ...services('http://api'), next });
  const { connections } = await planStack({ ...stackOptions({ ...services('http://next'), next }), cluster });

  expect(connections).toMatchObject([{ host: 'next', before: 'works' }]);
});
