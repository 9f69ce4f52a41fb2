import type { PortConfig } from '../../../api';
import { parseServicePorts } from '../../../formats/ports';
import type { Parsed } from './units';
import { splitList } from './units';

/**
 * Parses ports in either syntax of `--publish`, separated by commas or spaces. `@host` after the short syntax selects
 * host mode.
 */
export function parsePortList(text: string): Parsed<PortConfig[]> {
  const ports: PortConfig[] = [];
  try {
    for (const entry of entriesOf(text)) {
      const [short = '', host] = entry.split(/@host$/);
      ports.push(
        ...parseServicePorts(short).map((port) =>
          host === undefined ? port : { ...port, PublishMode: 'host' as const },
        ),
      );
    }
  } catch (error) {
    return { error: (error as Error).message };
  }
  const taken = new Set<string>();
  for (const { PublishedPort, Protocol } of ports) {
    if (!PublishedPort) continue;
    const key = `${PublishedPort}/${Protocol}`;
    if (taken.has(key)) return { error: 'EndpointSpec: duplicate published ports provided' };
    taken.add(key);
  }
  return { value: ports };
}

/**
 * Splits a port list into entries. The long syntax (`published=80,target=80`) has its own commas, so a repeated key
 * starts a new entry.
 */
function entriesOf(text: string): string[] {
  const entries: string[] = [];
  let keys: string[] = [];
  for (const word of splitList(text.replaceAll(/\s+/g, ','))) {
    const [key = '', value] = word.split('=');
    if (value === undefined || keys.length === 0 || keys.includes(key)) {
      entries.push(word);
      keys = [];
    } else entries.push(`${entries.pop()},${word}`);
    if (value !== undefined) keys.push(key);
  }
  return entries;
}

/** The inverse of `parsePortList`; ports published on the host end in `@host`. */
export function formatPorts(ports: readonly PortConfig[]): string {
  return ports
    .map(
      (port) =>
        `${port.PublishedPort ? `${port.PublishedPort}:` : ''}${port.TargetPort}/${port.Protocol ?? 'tcp'}` +
        (port.PublishMode === 'host' ? '@host' : ''),
    )
    .join(', ');
}

/** Formats ports like the PORTS column of `docker service ls` (API-113), but without ranges. */
export function portColumn(ports: readonly PortConfig[]): string {
  return ports
    .filter((port) => port.PublishMode !== 'host')
    .map((port) => `*:${port.PublishedPort ?? 0}->${port.TargetPort}/${port.Protocol ?? 'tcp'}`)
    .join(', ');
}
