// A swarm opens a published port on every address of every node, so a port with an address stays unpublished.
import { say } from '../formats/message';
import { splitAtColons } from '../stack/compose/short-forms';
import type { YamlMap, YamlValue } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import type { Draft } from './draft';

const everyAddress: ReadonlySet<string> = new Set(['', '0.0.0.0', '::', '[::]']);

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
          'The port {0} isn’t published, because a swarm would open it on every address of every node. Other services still reach it.',
          written,
        ),
      );
      return undefined;
    }
    if (!isMap(port)) return port;

    // Only the short form takes a range.
    const { host_ip: _, ...rest } = port;
    return draft.resolve(port.published).includes('-') ? toShortForm(rest) : rest;
  });
}
