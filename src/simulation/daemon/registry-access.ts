import type { HttpOutcome, HttpRequest } from '../unix';
import { hostAddresses } from '../unix/programs/dns/dns-client';
import { hostLines } from '../unix/programs/dns/getent';
import type { Containers } from './containers/containers';
import { engineSettings } from './engine-settings';
import type { HostDisk } from './host-disk';
import { isInsecure, isLoopback } from './images/insecure-registries';
import type { ClusterRegistries } from './images/own-registry';
import { isRegistryAnswer, pingRequest } from './images/own-registry';
import type { Wire } from './wire';

interface RegistryClient {
  readonly address: string;
  readonly hostname: string;
  readonly containers: Containers;
  readonly disk: HostDisk;
  readonly wire: Wire;
}

/** Returns the address of the machine that a registry's host refers to, by its own name or through /etc/hosts. */
function machineAddress(asker: RegistryClient, host: string, port: number): string | undefined {
  const { files } = asker.disk;
  const isPlain = isInsecure(engineSettings(files).insecureRegistries, `${host}:${port}`, undefined);
  const [given = host] = hostLines({ fs: files }).find((line) => line.includes(host)) ?? [];
  const addressOf = (name: string) =>
    isLoopback(name) || name === 'host.docker.internal' ? asker.address : asker.wire.addressOf(name);
  const address = addressOf(given);
  if (isPlain || given === host || address === undefined) return address ?? (isPlain ? undefined : addressOf(host));
  // For a registry that requires TLS, use the /etc/hosts entry only if a simulated registry answers there over TLS,
  // possibly through a proxy.
  const outcome = asker.containers.httpToNode(address, port, pingRequest(host, port), asker.hostname);
  return isRegistryAnswer(outcome) && outcome.kind === 'answer' && outcome.secure ? address : addressOf(host);
}

/** Sends a request from an engine that runs in a container, using that container's network. */
function requestFromOuterContainer(
  asker: RegistryClient,
  host: string,
  port: number,
  request: HttpRequest,
): HttpOutcome | undefined {
  // Host names with dots belong to outside registries, which most pulls use, so they aren't looked up here.
  if (!/^(?:[\w-]+|[\d.]+)$/.test(host)) return undefined;
  const process = asker.wire.outerContainer(asker.address, asker.hostname)?.serverProcess();
  const [address] = process ? hostAddresses(process, host) : [];
  return address === undefined ? undefined : process?.http(address, port, request);
}

export const registriesOf = (asker: RegistryClient): ClusterRegistries => ({
  ask(host, port, request) {
    const address = machineAddress(asker, host, port);
    return address === undefined
      ? requestFromOuterContainer(asker, host, port, request)
      : asker.containers.httpToNode(address, port, request, asker.hostname);
  },
  mayBePlain: (host, port) =>
    isLoopback(host) ||
    isInsecure(
      engineSettings(asker.disk.files).insecureRegistries,
      `${host}:${port}`,
      asker.wire.addressOf(host) ?? (/^[\d.]+$/.test(host) ? host : undefined),
    ),
});
