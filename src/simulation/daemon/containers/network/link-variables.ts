import type { Container } from '../container';

/** Variables that a link doesn't pass on. */
const own = new Set(['HOME', 'PATH']);

const variables = new WeakMap<Container, readonly (readonly [string, string])[]>();

/** Sets the variables of a container's links on the default bridge when it starts (TALK-3). */
export function setLinkVariables(container: Container, given: readonly (readonly [string, string])[]): void {
  variables.set(container, given);
}

export function linkVariables(container: Container): readonly (readonly [string, string])[] {
  return variables.get(container) ?? [];
}

/**
 * Returns the environment variables that one `--link` provides: the linked container's address, ports, name and own
 * variables.
 */
export function variablesOfLink(container: Container, alias: string, other: Container, address: string) {
  const prefix = alias.toUpperCase().replaceAll('-', '_');
  const ports = Object.keys(other.config.ExposedPorts ?? {})
    .map((text) => text.split('/'))
    .map(([port = '', protocol = 'tcp']) => ({ port, protocol }))
    .sort((a, b) => Number(a.port) - Number(b.port) || (a.protocol < b.protocol ? -1 : 1));
  const url = ({ port, protocol }: { port: string; protocol: string }) => `${protocol}://${address}:${port}`;
  const given: [string, string][] = [];
  if (ports[0]) given.push([`${prefix}_PORT`, url(ports[0])]);
  for (const exposed of ports) {
    const name = `${prefix}_PORT_${exposed.port}_${exposed.protocol.toUpperCase()}`;
    given.push(
      [name, url(exposed)],
      [`${name}_ADDR`, address],
      [`${name}_PORT`, exposed.port],
      [`${name}_PROTO`, exposed.protocol],
    );
  }
  given.push([`${prefix}_NAME`, `/${container.name}/${alias}`]);
  for (const pair of other.config.Env ?? []) {
    const equals = pair.indexOf('=');
    if (equals > 0 && !own.has(pair.slice(0, equals)))
      given.push([`${prefix}_ENV_${pair.slice(0, equals)}`, pair.slice(equals + 1)]);
  }
  return given;
}
