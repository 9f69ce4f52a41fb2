import { expect, it } from 'vitest';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { routed, stackOf, traefikWith, whoami } from '../../trials/connections/testing/stacks';
import { planStack } from '../../trials/report/testing/planned';
import { openProxy } from '../trial/testing/routes';

const stackWith = (tag: string, flag: string, more = {}) => ({
  proxy: traefikWith([flag], { image: `traefik:${tag}`, ...more }),
  web: whoami(routed(80)),
});
const planText = async (...stack: Parameters<typeof stackWith>) =>
  JSON.stringify(await planStack({ stack: 's', ...stackOf(stackWith(...stack)), host: nodeTimers }));

it.each(['latest', 'v3', 'v3.99'])('traefik:%s may have a section that the table lacks', async (tag) => {
  const proxy = await openProxy(stackWith(tag, '--acesslog=true'));
  expect(proxy.tryAll().app).toBe('forward s_web/ 200, unknown acesslog');
});

it.each([
  ['v3.6', '--acesslog=true', /node: acesslog \(did you mean \W+accessLog/],
  ['v2.11', '--provider.docker', /node: provider \(did you mean \W+providers/],
  ['latest', '--providers.docker.swarmMode=true', /please use the Swarm Provider instead/],
  ['v3.99', '--tracing.jaeger.samplingType=const', /tracing.jaeger has been removed in v3/],
  ['latest', '--metrics.influxdb=true', /node: influxdb \(Traefik 3.0.0 removed it/],
  ['latest', '--logLevel=DEBUG', /node: logLevel/],
])('traefik:%s ends at %s', async (tag, flag, error) => {
  expect(await planText(tag, flag)).toMatch(error);
});

it('traefik:latest ends at an entry point of version 1', async () => {
  const command = ['--entrypoints=Name:http Address::80'];
  expect(await planText('latest', '', { command })).toContain('entrypoints cannot be a standalone element');
});

it('an unknown last flag without a value ends Traefik even beside a static file', async () => {
  const files = { '/etc/traefik/traefik.yml': 'providers: {swarm: {}}' };
  expect(await planText('v3.6', '--acesslog', { files })).toContain('flag needs an argument: -acesslog');
  expect(await planText('v3.6', '--accesslog', { files })).not.toContain('command traefik error');
});

it('beside a static file, Traefik ignores an unknown flag, but not a removed one', async () => {
  const files = { '/etc/traefik/traefik.yml': 'providers: {swarm: {}}' };
  expect(await planText('v3.6', '--acesslog=true', { files })).not.toContain('command traefik error');
  expect(await planText('v3.6', '--pilot.token=a', { files })).toContain('pilot has been removed in v3');
});
