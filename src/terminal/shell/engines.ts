import type { LabNode } from '../../api';
import { EngineClient } from '../../client/engine-client';
import { LazyTransport } from '../../client/lazy-transport';
import type { Transport } from '../../client/transport';
import { isRefusal } from '../../client/transport';
import { CliError } from '../docker/errors';
import type { EngineTls } from '../host-process';

/** The engines that a terminal can speak with. */
export interface Engines {
  /** The address that `/etc/hosts` gives a name. */
  addressOf?(host: string): string | undefined;
  /** `ssh://NAME.DOMAIN` doesn't lead to the machine NAME. */
  readonly heedsDomains?: boolean;
  /** The one that the terminal is for. */
  readonly here: EngineClient;
  /** The simulated engine of a machine, by host name. */
  machine(name: string): EngineClient;
  /** The way to a real engine, which only a terminal of a real engine takes. Throws when its address is none. */
  real(address: string, tls?: EngineTls): Promise<Transport>;
  /** Makes the machine of a new name, or gives the one that stands for it. Absent where a person may have mistyped it. */
  meet?(host: string): Promise<string | undefined>;
  /** Says how to reach the engine at an address on purpose, for a terminal of a simulation. */
  way(address: string): string;
}

/** Whether a machine has a name, now or since it was made. */
export const isCalled = ({ Hostname, renamed }: LabNode, name: string): boolean =>
  [Hostname, renamed].some((own) => own?.toLowerCase() === name.toLowerCase());

/** Whether an address is a machine's own. */
export const hasAddress = ({ Address, advertised, moreAddresses = [] }: LabNode, address: string): boolean =>
  [Address, advertised].includes(address) || moreAddresses.some((one) => one.startsWith(`${address}/`));

/** Whether a machine runs, with or without its engine. */
export const isOn = ({ power, engine }: LabNode): boolean => power === 'on' || engine !== undefined;

/** Where an engine listens for programs on its own machine. */
const ownSocket =
  /^(unix:\/\/(\/var)?\/run\/docker\.sock|npipe:\/{4}\.\/pipe\/docker_engine|(tcp|https?):\/\/(localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\]):237[56]\/?)$/;

/** `tcp://192.168.99.102:2376` -> `192.168.99.102`; `ssh://root@swarm-2` -> `swarm-2`. */
function hostOf(address: string): string | undefined {
  return /^(?:(?:tcp|https?):\/\/|ssh:\/\/(?:[^@/]*@)?)([^/:@]+)(?::\d+)?\/?$/.exec(address)?.[1];
}

const ofLoopback = /^\w+:\/\/(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])(?::|\/|$)/;

export const isLocal = (address: string): boolean => ofLoopback.test(address) || ownSocket.test(address);

/**
 * `tcp://node2:2375`, which scripts for Play with Docker use, `tcp://10.0.7.11:2375` and `ssh://root@node2`. At port 2376 an address is one of
 * docker-machine's.
 */
const ofNewMachine = /^tcp:\/\/(?:[a-z][a-z0-9-]*:237[56]|[\d.]+:2375)\/?$|^ssh:\/\/./i;

/** The engine of a container that listens at an address: at its own, at its name or that of its service, or where the container's machine publishes its port. */
async function engineWithin(here: EngineClient, address: string): Promise<string | undefined> {
  const port = Number(/:(\d+)\/?$/.exec(address)?.[1]);
  const found = (await here.containers.list()).find(
    ({ Names, Labels, Ports, NetworkSettings }) =>
      ([Names[0]?.slice(1), Labels['com.docker.compose.service']].includes(hostOf(address) ?? '') &&
        Ports.some(({ PrivatePort }) => PrivatePort === 2375)) ||
      (ofLoopback.test(address) &&
        Ports.some(({ PublicPort, PrivatePort }) => PublicPort === port && [2375, 2376].includes(PrivatePort))) ||
      Object.values(NetworkSettings.Networks).some(({ IPAddress }) => IPAddress && IPAddress === hostOf(address)),
  );
  if (!found) return undefined;
  // The simulation makes a machine for such an engine with the first command that asks it.
  const { Id } = await here.execs.create(found.Id, { Cmd: ['docker', 'version'] });
  const line = await here.execs.start(Id);
  for await (const _ of line.output);
  const { Config } = await here.containers.inspect(found.Id);
  return (await here.lab.nodes()).find(({ Hostname }) => Hostname === Config.Hostname)?.Hostname;
}

/** Whether a container of a machine publishes a port, or did so while it ran. */
async function isPublished({ containers }: EngineClient, port: string | undefined): Promise<boolean> {
  for (const { Id } of port ? await containers.list({ all: true }) : []) {
    const bindings = (await containers.inspect(Id).catch(() => undefined))?.HostConfig.PortBindings ?? {};
    if (Object.values(bindings).some((all) => all?.some(({ HostPort }) => HostPort === port))) return true;
  }
  return false;
}

/** Whether an engine is a simulated one. Rejects when it doesn't answer. */
export async function isSimulated({ lab }: EngineClient): Promise<boolean> {
  try {
    await lab.clock();
    return true;
  } catch (error) {
    if (isRefusal(error)) return false;
    throw error;
  }
}

/**
 * The engine at an address as in DOCKER_HOST. In a simulation each address leads to a simulated machine or is refused:
 * a script that names a real engine can be tried there. Beside a real engine all addresses are real.
 */
export function engineAt(engines: Engines, address: string | undefined, tls?: EngineTls): EngineClient {
  const { here } = engines;
  if (!address) return here;
  if (!/^(unix|npipe|tcp|https?|ssh):\/\/./.test(address))
    throw new Error(`unable to parse docker host \`${address}\``);
  const find = async (): Promise<Transport> => {
    if (!(await isSimulated(here))) return engines.real(address, tls);
    // A container's engine may have the port at which the machine's own one is looked for.
    const isHere = ofLoopback.test(address);
    const within = isHere ? await engineWithin(here, address) : undefined;
    if (within === undefined && ownSocket.test(address)) return here.transport;
    const host = hostOf(address) ?? '';
    // A login names a new machine without its domain.
    const isShort = (node: LabNode) =>
      !engines.heedsDomains && address.startsWith('ssh:') && isCalled(node, host.replace(/\..*/, ''));
    const meant = engines.addressOf?.(host) ?? host;
    const known = async () =>
      (await here.lab.nodes()).find(
        (node) => hasAddress(node, meant) || isCalled(node, host) || isShort(node) || node.host === address,
      )?.Hostname;
    let name = within ?? (await known()) ?? (isHere ? undefined : await engineWithin(here, address));
    if (name === undefined && engines.meet && !isHere && ofNewMachine.test(address)) {
      name = await engines.meet(host);
      name ??= await known();
    }
    // Another machine may publish the port of an engine in a container.
    const port = isHere ? undefined : /^tcp:.*:(?!237[56]$)(\d+)$/.exec(address)?.[1];
    if (name !== undefined && port)
      name = (await engineWithin(engines.machine(name), `tcp://localhost:${port}`).catch(() => undefined)) ?? name;
    if (name !== undefined) return engines.machine(name).transport;
    const why = isHere
      ? `Cannot connect to the Docker daemon at ${address}. Is the docker daemon running?`
      : `${address} isn't a machine of the simulated swarm, and a simulation doesn't reach real engines.`;
    const isOwn = isHere && (await isPublished(here, /:(\d+)\/?$/.exec(address)?.[1]));
    throw new CliError(isOwn ? why : `${why}\n${engines.way(address)}`.trimEnd());
  };
  return new EngineClient(new LazyTransport(address, find));
}
