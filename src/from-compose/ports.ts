// A swarm opens a published port on every address of every node, so a port with an address stays unpublished.
import { say } from '../formats/message';
import { splitAtColons } from '../stack/compose/short-forms';
import type { YamlMap, YamlValue } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import { servesPages } from './called';
import { everyAddress } from './comparable';
import type { Draft } from './draft';

function toShortForm({ host_ip: address, published, target, protocol }: YamlMap): string {
  const parts = address ? [address, published ?? '', target] : [published ?? [], target].flat();
  return parts.join(':') + (protocol ? `/${protocol}` : '');
}

export function convertPorts(draft: Draft): void {
  draft.changeItems('ports', (port, path): YamlValue | undefined => {
    const written = isMap(port) ? toShortForm(port) : String(port);
    const parts = splitAtColons(written).flatMap((part) => splitAtColons(draft.resolve(part)));

    if (!everyAddress.has(parts.slice(0, -2).join(':'))) {
      draft.losses.add(
        path,
        say(
          'A port with an address isn’t published, because a swarm would open it on every address of every node. Other services still reach it.',
        ),
        { detail: written },
      );
      return undefined;
    }
    if (!isMap(port)) return port;

    // Only the short form takes a range.
    const { host_ip: _, ...rest } = port;
    return draft.resolve(port.published).includes('-') ? toShortForm(rest) : rest;
  });
}

/** An image that the catalogue doesn't know may be a proxy if it serves one of these. */
const webPorts: readonly unknown[] = [80, 443];

export function reportMeshAddress(draft: Draft): void {
  for (const [name, service] of draft.view().services) {
    const meshed = service.ports?.filter(({ mode }) => mode !== 'host') ?? [];
    if (!meshed.some(({ target }) => servesPages(service) || webPorts.includes(target))) continue;

    draft.changes.add(
      ['services', name],
      say(
        'Behind a published port, it sees the routing mesh’s address, and not the visitor’s. The port’s "mode: host" would keep that.',
      ),
    );
  }
}
