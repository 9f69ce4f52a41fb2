// The version of the proxy in an image, which decides the settings that it knows.
import type { TraefikVersion } from '../../formats/proxies/traefik/table';
import { traefikVersionOf } from '../../formats/proxies/traefik/table';
import type { ImageDefinition } from './images/definition';
import { imageFacts } from './images/facts';

export interface ProxyVersion {
  /** Numbers such as `3.6`, or `latest`. It is undefined if nothing tells the version. */
  readonly version: string | undefined;
  /** False for a preview, and for an image that is only named like the proxy. */
  readonly isSure: boolean;
}

const digest = /@.*/;
const newestTag = /:latest(?:@|$)|(?:^|\/)[^/:@]+$/;
const previewTag = /:[^/]*-(?:alpha|beta|dev|ea|rc)[^/]*$/;

/** `definition` is the image of a simulated container, which may know more than the name does. */
export function proxyVersionOf(image: string, definition?: ImageDefinition): ProxyVersion {
  const tagged = image.replace(digest, '');
  const byName = imageFacts(tagged);
  const fact = (definition && imageFacts(definition).version) ?? byName.version;
  if (fact) {
    const isGuess = fact.source.kind === 'name' || fact.source.kind === 'other-tag';
    return { version: fact.value, isSure: !isGuess && !previewTag.test(tagged) };
  }

  const isNewest = byName.family?.source.kind === 'catalogue' && newestTag.test(image);
  return { version: isNewest ? 'latest' : undefined, isSure: false };
}

export function traefikTableVersion({ version, isSure }: ProxyVersion): TraefikVersion {
  const { release, isInTable, isAtLeast } = traefikVersionOf(version);
  return { release, isInTable: isInTable && isSure, isAtLeast: isAtLeast && (isSure || version === 'latest') };
}
