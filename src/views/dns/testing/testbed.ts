import { expect } from 'vitest';
import { openSimulation } from '../../../../test/testing/simulation';
import type { ServiceSpec } from '../../../api';
import type { ClusterConfig } from '../../../simulation/engine/config';
import { stackLabel } from '../../../stack/convert/namespace';
import { sendSteps } from '../../connections/send-steps';
import { noConnections } from '../../connections/testing/no-connections';
import { ClusterModel } from '../../model/cluster-model';
import type { DnsEnvironment } from '../environment';
import { DnsHost } from '../host';
import type { ToPage } from '../protocol';
import { readFromPage } from '../protocol';

/** Opens a DNS panel on a paused swarm without services. */
export async function openEmptyPanel(config: Partial<ClusterConfig> = {}) {
  const simulation = await openSimulation({ paused: true, config });
  const { client } = simulation;
  const model = new ClusterModel(client);
  const create = (Name: string, Target: string, Replicas: number, spec = {}, container = {}, Aliases: string[] = []) =>
    client.services.create({
      Name,
      Mode: { Replicated: { Replicas } },
      TaskTemplate: { ContainerSpec: { Image: 'nginx', ...container }, Networks: Target ? [{ Target, Aliases }] : [] },
      ...spec,
    });

  const settle = async (milliseconds = 60_000) => {
    await client.lab.step({ milliseconds });
    await model.refresh();
    host.changed();
  };
  const update = async (service: string, change: (spec: ServiceSpec) => ServiceSpec) => {
    const { ID, Version, Spec } = await client.services.inspect(service);
    await client.services.update(ID, Version.Index, change(Spec));
    await settle();
  };
  const posted: ToPage[] = [];
  const place: { -readonly [Key in keyof DnsEnvironment]: DnsEnvironment[Key] } = {
    visible: true,
    readOnly: false,
    opensResolvers: false,
    memory: { get: () => undefined, update: () => {} },
    start: async () => {},
    post: (message) => posted.push(message),
    copy: async () => {},
    async connect(steps) {
      await sendSteps(client, steps);
      await settle();
      return true;
    },
    createService() {},
    run: async () => {},
  };
  const host = new DnsHost({ client, model, connections: noConnections }, place);
  await model.start();
  await settle();

  /** Sends a message as the webview does, and returns the resulting state. */
  const send = async (message: object) => {
    await host.receive(readFromPage(message)!);
    const got = posted.splice(0);
    for (const reply of got) if (reply.kind === 'failed') throw new Error(reply.message);
    return got.findLast((reply) => reply.kind === 'state')!;
  };
  const press = (kind: string, name: string, rest = {}) => send({ kind, question: { from: 'client', name, ...rest } });
  const watched = async () => (await send({ kind: 'ready' })).watch!;
  return {
    simulation,
    client,
    model,
    host,
    place,
    posted,
    create,
    /** Returns the displayed answer, as the webview receives it. */
    front: async (index = 0) => (await send({ kind: 'ready' })).history[index]!,
    settle,
    update,
    send,
    press,
    ask: async (name: string, rest = {}) => (await press('ask', name, rest)).history[0]!.finding!,
    /** Waits until the watch has `count` lines, and returns the newest. */
    async line(count: number) {
      await expect.poll(async () => (await watched()).lines.length).toBe(count);
      return (await watched()).lines[0]!;
    },
    async close() {
      host.leave();
      model.stop();
      await simulation.close();
    },
  };
}

/**
 * Opens a DNS panel on a paused swarm with the networks `front` and `shop_back`. The container `client` is on `front`.
 */
export async function openPanel() {
  const panel = await openEmptyPanel();
  const { client, create } = panel;
  for (const Name of ['front', 'shop_back'])
    await client.networks.create({ Name, Driver: 'overlay', Attachable: true });
  const shop = { Labels: { [stackLabel]: 'shop' } };
  await create('client', 'front', 1);
  await create('web', 'front', 3, { EndpointSpec: { Ports: [{ PublishedPort: 8080, TargetPort: 80 }] } });
  await create('shop_db', 'shop_back', 1, shop, {}, ['db']);
  await create('shop_api', 'front', 1, shop);
  await create('idle', 'front', 0);
  await create('lonely', '', 1);
  await create('sick', 'front', 1, {}, { Healthcheck: { Test: ['CMD', 'false'], Interval: 3_600e9 } });

  await panel.settle();
  return panel;
}

export type Panel = Awaited<ReturnType<typeof openPanel>>;
