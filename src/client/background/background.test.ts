import { MessageChannel } from 'node:worker_threads';
import { afterEach, describe, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import { LazyBytes, materializeBytes } from '../../formats/lazy-bytes';
import { second } from '../../simulation/runtime';
import { writeTar } from '../../simulation/unix/archive/tar';
import { EngineClient } from '../engine-client';
import type { HostedSimulation } from '../hosted-simulation';
import { InProcessTransport } from '../in-process';
import type { FromSimulation } from './messages';
import { RemoteSimulation } from './remote-simulation';
import { SimulationServer } from './simulation-server';

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0)) await close();
});

/** Opens a simulation behind a message channel, which copies all messages as it does between threads. */
async function open() {
  const direct = await openSimulation({ paused: true });
  const { port1, port2 } = new MessageChannel();
  const opened = new Promise<Extract<FromSimulation, { kind: 'open' }>>((resolve) => port2.once('message', resolve));
  const server = new SimulationServer(port1, direct);
  const remote = new RemoteSimulation(port2, await opened, { end: async () => port1.close() });
  closers.push(() => remote.close());
  return { direct, server, remote, client: clientOf(remote) };
}

const clientOf = (simulation: HostedSimulation, node = 'swarm-1') =>
  new EngineClient(new InProcessTransport(node, (request) => simulation.request(node, request)));

const web = (Replicas: number) => ({
  Name: 'web',
  TaskTemplate: { ContainerSpec: { Image: 'nginx:latest' } },
  Mode: { Replicated: { Replicas } },
});

describe('a simulation in another thread', () => {
  it('a simulation in another thread returns the same short and long lists as one in this thread', async () => {
    const { direct, remote, client } = await open();
    const here = direct.client;
    await client.services.create(web(450));
    await direct.live.pacer.advanceTo(direct.cluster.sim.now + 60 * second);
    for (const ask of [
      (engine: EngineClient) => engine.tasks.list(),
      (engine: EngineClient) => engine.containers.list(),
      (engine: EngineClient) => engine.services.list({ status: true }),
      (engine: EngineClient) => engine.nodes.list(),
      (engine: EngineClient) => engine.system.info(),
    ]) {
      expect(await ask(client)).toStrictEqual(await ask(here));
    }
    expect((await client.tasks.list()).length).toBe(450);
    expect(remote.nodeNames).toEqual(['swarm-1', 'swarm-2', 'swarm-3']);
  });

  it('a remote simulation accepts a request body that is read lazily, as from a file', async () => {
    const { remote } = await open();
    const data = writeTar([
      { name: 'Dockerfile', kind: 'file', mode: 0o644, time: 0, data: Buffer.from('FROM alpine') },
    ]);
    expect((await remote.request('swarm-1', { method: 'POST', path: '/build', body: LazyBytes.of(data) })).status).toBe(
      200,
    );
  });

  it('a remote simulation sends each task only once, and later task lists reuse the frozen copy', async () => {
    const { direct, client } = await open();
    await client.services.create(web(300));
    await direct.live.pacer.advanceTo(direct.cluster.sim.now + 60 * second);
    const [one, other] = [await client.tasks.list(), await client.tasks.list({ service: ['web'] })];
    expect(other.every((task, index) => task === one[index])).toBe(true);
    expect(one[0]!.Spec).toBe(one[1]!.Spec);
    expect(() => Object.assign(one[0]!.Status, { State: 'failed' })).toThrow(TypeError);
  });

  it('a remote simulation passes on error messages, and names the engine that is unreachable', async () => {
    const { client, remote } = await open();
    await expect(client.services.inspect('none')).rejects.toThrow('service none not found');
    await client.lab.power('swarm-2', 'off');
    await expect(clientOf(remote, 'swarm-2').system.info()).rejects.toThrow(
      'Cannot connect to the Docker daemon of swarm-2',
    );
  });

  it('a remote simulation lists the name of a node that was added', async () => {
    const { client, remote } = await open();
    await client.lab.addNode();
    expect(remote.nodeNames).toHaveLength(4);
  });

  it('a remote simulation forwards a stream until the client or the engine ends it', async () => {
    const { direct, server, client } = await open();
    const abort = new AbortController();
    const { signal } = abort;
    const { chunks } = await client.transport.open({ method: 'GET', path: '/events', signal });
    await client.networks.create({ Name: 'net', Driver: 'overlay' });
    const seen: string[] = [];
    for await (const chunk of chunks) {
      const { Type, Action } = JSON.parse(new TextDecoder().decode(chunk));
      seen.push(`${Type} ${Action}`);
      abort.abort();
    }
    expect(seen).toEqual(['network create']);
    await expect.poll(() => server.open).toBe(0);
    const until = Math.floor(direct.cluster.sim.now / second);
    const past = await client.transport.open({ method: 'GET', path: `/events?since=1&until=${until}` });
    for await (const _ of past.chunks);
    expect(server.open).toBe(0);
  });

  it('a remote simulation forwards the input and output of an exec', async () => {
    const { direct, client } = await open();
    await client.services.create({ ...web(1), Mode: { Global: {} } });
    await direct.live.pacer.advanceTo(direct.cluster.sim.now + 30 * second);
    await client.lab.setClock({ paused: false });
    const [container] = await client.containers.list();
    const { Id } = await client.execs.create(container!.Id, { AttachStdin: true, AttachStdout: true, Cmd: ['cat'] });
    const line = await client.execs.start(Id, {});
    line.write('hello');
    line.end();
    const chunks: Uint8Array[] = [];
    for await (const chunk of line.output) chunks.push(chunk);
    expect(Buffer.concat(chunks).toString()).toContain('hello');
  });

  it("a remote simulation's clock returns virtual time, and sleep() waits for virtual time", async () => {
    const { direct, remote, client } = await open();
    const { now } = direct.cluster.sim;
    expect(remote.clock.now()).toBe(now / 1_000);
    let awake = false;
    const slept = remote.clock.sleep(5_000).then(() => {
      awake = true;
    });
    await client.lab.step({ milliseconds: 4_000 });
    expect(awake).toBe(false);
    await client.lab.step({ milliseconds: 1_000 });
    await slept;
    expect(remote.clock.now()).toBe(now / 1_000 + 5_000);
  });

  it('relay() returns the same bytes and headers that a socket would carry', async () => {
    const { direct, remote } = await open();
    const request = { method: 'GET', path: '/services' };
    const { bytes, headers } = await remote.relay('swarm-1', request);
    expect(Buffer.from(materializeBytes(bytes!)).toString()).toBe('[]\n');
    expect(headers).toEqual((await direct.live.request('swarm-1', request)).headers);
  });

  it("pending requests fail and streams end when the simulation's thread ends", async () => {
    const { remote, client } = await open();
    const abort = new AbortController();
    const events = client.system.events({ signal: abort.signal })[Symbol.asyncIterator]();
    const next = events.next();
    await client.system.info();
    const asked = client.system.info();
    expect(remote.disconnect(new Error('no memory'))).toBe(true);
    await expect(asked).rejects.toThrow('no memory');
    expect((await next).done).toBe(true);
    await expect(client.system.info()).rejects.toThrow('no memory');
  });
});
