// The addresses and ports that nginx's servers listen on.
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';

const placesOf = ({ block }: Directive): readonly string[] =>
  nginxDirectivesNamed(block, 'listen').map(({ args: [text = ''] }) => text);

const portIn = (place = ''): number => Number(/(?:^|:)(\d+)$/.exec(place)?.[1] ?? 80);

export function portsOf(server: Directive): number[] {
  const ports = new Set(placesOf(server).map(portIn));
  return ports.size > 0 ? [...ports] : [80];
}

export const serversAt = (port: number, block: readonly Directive[]): readonly Directive[] =>
  nginxDirectivesNamed(block, 'server').filter((server) => portsOf(server).includes(port));

export const isDefaultServer = (port: number, { block }: Directive): boolean =>
  nginxDirectivesNamed(block, 'listen').some(
    ({ args }) => portIn(args[0]) === port && (args.includes('default_server') || args.includes('default')),
  );

/** Returns true if a server has `listen ... http2` on a port. That enables HTTP/2 for all servers on the port. */
export const listensForHttp2 = (port: number, { block }: Directive): boolean =>
  nginxDirectivesNamed(block, 'listen').some(
    ({ args }) => args.includes('http2') && args[0]?.split(':').at(-1) === String(port),
  );

export function isOpenTo(client: string, server: Directive): boolean {
  const places = placesOf(server);
  return (
    client.startsWith('127.') ||
    places.length === 0 ||
    !places.every((text) => /^(?:127\.|localhost|\[::1\])/.test(text))
  );
}

/**
 * Returns true if a server block may listen on IPv6. A block that looks like the default site counts, because the
 * image's entry script adds IPv6 to that site.
 */
export const mayHaveIPv6 = (server: Directive): boolean =>
  placesOf(server).some((text) => /^(?:\[|localhost)/.test(text)) ||
  (nginxDirectivesNamed(server.block, 'server_name')[0]?.args.join() === 'localhost' &&
    nginxDirectivesNamed(server.block, 'location').every(({ block = [] }) =>
      block.every(({ name }) => name === 'root' || name === 'index'),
    ));
