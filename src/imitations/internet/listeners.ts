import type { EngineClient } from '../../client/engine-client';
import type { Listener } from '../../simulation/unix/outside';
import { enginePid } from '../../simulation/unix/programs/network/listeners';

type Protocol = Listener['protocol'];

const dockerd = (protocol: Protocol, port: number): Listener => ({
  protocol,
  address: '*',
  port,
  by: { pid: enginePid, name: 'dockerd', file: 21 },
});

/** Lists the ports that the ingress network publishes on every node. Only a verbose network inspect reports them. */
async function ingressPorts({ networks }: EngineClient): Promise<readonly Listener[]> {
  const ingress = (await networks.list({ driver: ['overlay'] })).find((one) => one.Ingress);
  if (!ingress) return [];
  const { Services = {} } = await networks.inspect(ingress.Id, { verbose: true, scope: 'swarm' });
  const ports = Object.values(Services).flatMap((service) =>
    service.Ports.map((text) => Number(/Publish: (\d+)/.exec(text)?.[1] ?? 0)),
  );
  return [...new Set(ports)].filter((port) => port > 0).map((port) => dockerd('tcp', port));
}

/** Lists the exposed ports of a host-network container that answer a probe. */
async function exposedPorts({ containers, lab }: EngineClient, id: string): Promise<readonly Listener[]> {
  const { Config, State } = await containers.inspect(id);
  const name = (Config.Cmd?.[0] ?? Config.Entrypoint?.[0] ?? '').replace(/.*\//, '');
  const found: Listener[] = [];
  for (const port of Object.keys(Config.ExposedPorts ?? {}).flatMap((one) => /^\d+(?=\/tcp)/.exec(one) ?? [])) {
    const asked = await lab.http({ url: `http://localhost:${port}/`, from: id, isProbe: true }).catch(() => undefined);
    if (asked?.outcome === 'answer')
      found.push({ protocol: 'tcp', address: '0.0.0.0', port: Number(port), by: { pid: State.Pid, name } });
  }
  return found;
}

/** Lists a machine's listening sockets: those of sshd, the engine's API (`places`), the swarm and published ports. */
export async function listenersOf(
  client: EngineClient,
  places: readonly Pick<Listener, 'address' | 'port'>[] = [],
): Promise<readonly Listener[]> {
  const { Swarm } = await client.system.info();
  const sshd = { protocol: 'tcp', port: 22, by: { pid: 640, name: 'sshd' } } as const;
  const found: Listener[] = [
    { ...sshd, address: '0.0.0.0' },
    { ...sshd, address: '::' },
    ...places.map((place) => ({ ...dockerd('tcp', place.port), ...place })),
  ];
  if (Swarm.LocalNodeState === 'active') {
    if (Swarm.ControlAvailable) found.push(dockerd('tcp', 2_377));
    found.push(dockerd('tcp', 7_946), dockerd('udp', 7_946), { protocol: 'udp', address: '0.0.0.0', port: 4_789 });
    found.push(...(await ingressPorts(client)));
  }
  for (const { Id, Ports, NetworkSettings } of await client.containers.list()) {
    if ('host' in NetworkSettings.Networks) found.push(...(await exposedPorts(client, Id)));
    for (const { IP, PublicPort, Type } of Ports) {
      if (PublicPort === undefined || (Type !== 'tcp' && Type !== 'udp')) continue;
      const by = { pid: 2_000 + (PublicPort % 30_000), name: 'docker-proxy', file: 7 };
      found.push({ protocol: Type, address: IP ?? '0.0.0.0', port: PublicPort, by });
    }
  }
  return found;
}
