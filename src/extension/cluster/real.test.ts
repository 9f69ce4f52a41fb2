import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { EngineClient } from '../../client/engine-client';
import { Session } from '../../views/session';
import { networkWithAccess, withAccess, withoutLab } from './real';

describe('the transport to a real engine', () => {
  it('a connection to a real engine hides the /lab endpoints, even if a simulation serves it', async () => {
    const simulation = await openSimulation({ paused: true });
    const transport = simulation.transportFor('swarm-1');
    expect(await new EngineClient(transport).lab.available()).toBe(true);
    const client = new EngineClient(withoutLab(transport));
    expect(await client.lab.available()).toBe(false);
    await expect(client.lab.clock()).rejects.toMatchObject({ status: 404 });
    expect((await client.system.info()).Name).toBe('swarm-1');
  });
});

it("read-only mode blocks every write to the real swarm, but not a command's writes to the simulation", async () => {
  const open = () => openSimulation({ paused: true });
  const [own, far] = [await open(), await open()];
  const access = { readOnly: true };
  const nodeNames = () => ['swarm-1'];
  const session = new Session(async () => ({
    nodeNames,
    transportFor: () => own.transportFor('swarm-1'),
    close: () => own.close(),
  }));
  const simulated = session.clientForCommand(undefined, { simulated: true });
  await session.show({
    nodeNames,
    transportFor: () => withAccess(far.transportFor('swarm-1'), access),
    close: () => far.close(),
  });
  const real = session.client();
  const config = { Name: 'a', Data: 'YQ==' };
  await expect(real.configs.create(config)).rejects.toThrow('read-only');
  await expect(real.execs.start('a')).rejects.toThrow('read-only');
  await expect(real.transport.open({ method: 'POST', path: '/build' })).rejects.toThrow('read-only');
  await simulated.configs.create(config);
  expect(await real.configs.list()).toEqual([]);
  access.readOnly = false;
  await real.configs.create(config);
  expect(await real.configs.list()).toHaveLength(1);
  await session.close();
});

it('switching to read only ends an open shell before it receives more input', async () => {
  const simulation = await openSimulation();
  const access = { readOnly: false };
  const client = new EngineClient(withAccess(simulation.transportFor('swarm-1'), access));
  await client.services.create({
    Name: 'web',
    Mode: { Global: {} },
    TaskTemplate: { ContainerSpec: { Image: 'nginx' } },
  });
  await client.lab.step({ milliseconds: 60_000 });
  await client.lab.setClock({ paused: false });
  const [container] = await client.containers.list();
  const { Id } = await client.execs.create(container!.Id, { Cmd: ['cat'], AttachStdin: true, AttachStdout: true });
  const line = await client.execs.start(Id);
  const output = line.output[Symbol.asyncIterator]();
  line.write('before\n');
  expect(new TextDecoder().decode((await output.next()).value)).toContain('before');
  access.readOnly = true;
  line.write('after\n');
  await expect(output.next()).rejects.toThrow('read-only');
});

it('in read-only mode curl can send GET to a real server, but not DELETE', async () => {
  const methods: unknown[] = [];
  const server = http.createServer((request, response) => response.end(`${methods.push(request.method)}`));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const access = { readOnly: true };
  const { sendRealRequest } = await networkWithAccess('prod', access)();
  const send = (method: string) =>
    sendRealRequest(
      '127.0.0.1',
      (server.address() as AddressInfo).port,
      { method, path: '/services/web', headers: { host: 'prod' }, body: '' },
      new AbortController(),
    );
  expect(await send('DELETE')).toMatchObject({ failure: { text: expect.stringContaining('prod is read-only') } });
  await send('GET');
  access.readOnly = false;
  await send('POST');
  expect(methods).toEqual(['GET', 'POST']);
});
