import type { LabNode } from '../../api';
import { EngineClient } from '../../client/engine-client';
import { LazyTransport } from '../../client/lazy-transport';
import type { Transport } from '../../client/transport';
import { isRefusal } from '../../client/transport';
import { CliError } from '../docker/errors';
import type { EngineTls } from '../host-process';

/** The engines that a terminal can connect to. */
export interface Engines {
  /** Looks up a host name in `/etc/hosts`. */
  addressOf?(host: string): string | undefined;
  /** True if `ssh://NAME.DOMAIN` doesn't match the machine NAME. */
  readonly heedsDomains?: boolean;
  /** The terminal's own engine. */
  readonly here: EngineClient;
  /** Returns the simulated engine of the machine with this host name. */
  machine(name: string): EngineClient;
  /** Connects to a real engine. Only a terminal of a real engine calls this. Throws for an invalid address. */
  real(address: string, tls?: EngineTls): Promise<Transport>;
  /**
   * Creates a machine for an unknown host name, or returns the name of one that stands in for it. An interactive shell
   * lacks this hook, since the name may be a typo.
   */
  meet?(host: string): Promise<string | undefined>;
  /** Returns a hint, for a simulation's terminal, on how to connect to the real engine at an address deliberately. */
  way(address: string): string;
}

/** Returns true if `name` is a machine's current or original host name, ignoring case. */
export const hasHostname = ({ Hostname, renamed }: LabNode, name: string): boolean =>
  [Hostname, renamed].some((own) => own?.toLowerCase() === name.toLowerCase());

/** Returns true if an address belongs to a machine. */
export const hasAddress = ({ Address, advertised, moreAddresses = [] }: LabNode, address: string): boolean =>
  [Address, advertised].includes(address) || moreAddresses.some((one) => one.startsWith(`${address}/`));

/** Returns true if a machine is powered on, even if its engine is down. */
export const isOn = ({ power, engine }: LabNode): boolean => power === 'on' || engine !== undefined;

/** Matches the addresses at which an engine listens for programs on its own machine. */
const ownSocket =
  /^(unix:\/\/(\/var)?\/run\/docker\.sock|npipe:\/{4}\.\/pipe\/docker_engine|(tcp|https?):\/\/(localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\]):237[56]\/?)$/;

/** Extracts the host from a DOCKER_HOST address, such as `swarm-2` from `ssh://root@swarm-2`. */
function hostOf(address: string): string | undefined {
  return /^(?:(?:tcp|https?):\/\/|ssh:\/\/(?:[^@/]*@)?)([^/:@]+)(?::\d+)?\/?$/.exec(address)?.[1];
}

const ofLoopback = /^\w+:\/\/(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])(?::|\/|$)/;

export const isLocal = (address: string): boolean => ofLoopback.test(address) || ownSocket.test(address);

/**
 * Matches the engine addresses for which a machine may be created: `tcp://node2:2375` (as in scripts for Play with
 * Docker), `tcp://10.0.7.11:2375` and `ssh://root@node2`. An IP address with port 2376 doesn't match, as docker-machine
 * manages those.
 */
const ofNewMachine = /^tcp:\/\/(?:[a-z][a-z0-9-]*:237[56]|[\d.]+:2375)\/?$|^ssh:\/\/./i;

/**
 * Finds the Docker-in-Docker engine at an address and returns its machine's name. The address may be the container's IP
 * address, its name, its service's name or a published port.
 */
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
  // The simulation creates the machine for a container's engine on first use, so run a command against it.
  const { Id } = await here.execs.create(found.Id, { Cmd: ['docker', 'version'] });
  const line = await here.execs.start(Id);
  for await (const _ of line.output);
  const { Config } = await here.containers.inspect(found.Id);
  return (await here.lab.nodes()).find(({ Hostname }) => Hostname === Config.Hostname)?.Hostname;
}

/** Returns true if any container on a machine, running or stopped, publishes a port. */
async function isPublished({ containers }: EngineClient, port: string | undefined): Promise<boolean> {
  for (const { Id } of port ? await containers.list({ all: true }) : []) {
    const bindings = (await containers.inspect(Id).catch(() => undefined))?.HostConfig.PortBindings ?? {};
    if (Object.values(bindings).some((all) => all?.some(({ HostPort }) => HostPort === port))) return true;
  }
  return false;
}

/** Returns true if an engine is simulated. Rejects if the engine doesn't answer. */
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
 * Returns a client for the engine at a DOCKER_HOST address. In a simulation, every address leads to a simulated machine
 * or is refused, so a script that names a real engine is safe to try. With a real engine, all addresses are real.
 */
export function engineAt(engines: Engines, address: string | undefined, tls?: EngineTls): EngineClient {
  const { here } = engines;
  if (!address) return here;
  if (!/^(unix|npipe|tcp|https?|ssh):\/\/./.test(address))
    throw new Error(`unable to parse docker host \`${address}\``);
  const find = async (): Promise<Transport> => {
    if (!(await isSimulated(here))) return engines.real(address, tls);
    // Check for a Docker-in-Docker engine first, because it may be published on the usual port of the machine's own
    // engine.
    const isHere = ofLoopback.test(address);
    const within = isHere ? await engineWithin(here, address) : undefined;
    if (within === undefined && ownSocket.test(address)) return here.transport;
    const host = hostOf(address) ?? '';
    // Also match the host without its domain, because a machine created by an SSH login gets the short name.
    const isShort = (node: LabNode) =>
      !engines.heedsDomains && address.startsWith('ssh:') && hasHostname(node, host.replace(/\..*/, ''));
    const meant = engines.addressOf?.(host) ?? host;
    const known = async () =>
      (await here.lab.nodes()).find(
        (node) => hasAddress(node, meant) || hasHostname(node, host) || isShort(node) || node.host === address,
      )?.Hostname;
    let name = within ?? (await known()) ?? (isHere ? undefined : await engineWithin(here, address));
    if (name === undefined && engines.meet && !isHere && ofNewMachine.test(address)) {
      name = await engines.meet(host);
      name ??= await known();
    }
    // A non-standard port on another machine may be the published port of an engine inside a container.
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

/** The maximum number of machines that a hint names. */
const mostNamed = 5;

/** Formats the first few machine names for a hint. */
export function machineList(all: readonly LabNode[]): string {
  const names = all.slice(0, mostNamed).map(({ Hostname, renamed }) => renamed ?? Hostname);
  return names.join(', ') + (all.length > mostNamed ? ` and ${all.length - mostNamed} more` : '');
}
