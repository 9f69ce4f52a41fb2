import { parseReference } from '../../formats/reference';
import { closestSpelling } from '../../formats/spelling';
import { describedNames } from '../../simulation/daemon/images/catalogue';
import { parseCatalogue } from '../../simulation/daemon/images/catalogue-file';
import type { ImageDefinition } from '../../simulation/daemon/images/definition';
import type { Manifest } from '../../simulation/daemon/images/registry';
import { Registry } from '../../simulation/daemon/images/registry';
import type { ComposeConfig } from '../../stack/compose/types';

/**
 * Returns the stack's images that have no description. They are assumed to start, stay up and listen where the stack
 * expects.
 */
export const assumedImages = (config: ComposeConfig, images?: string): string[] =>
  imagesWith((manifest) => manifest?.definition.unknown ?? false, config, images);

export const missingImages = (config: ComposeConfig, images?: string): string[] =>
  imagesWith((manifest) => manifest === undefined, config, images);

function imagesWith(
  fits: (manifest: Manifest | undefined) => boolean,
  { services }: ComposeConfig,
  images?: string,
): string[] {
  const registry = new Registry(images === undefined ? {} : { images: parseCatalogue(images) });
  const names = Object.values(services).flatMap(({ image, extras }) =>
    image && !extras?.['x-swarmscope'] ? [image] : [],
  );
  return [...new Set(names)].filter((name) => {
    try {
      return fits(registry.known(parseReference(name)));
    } catch {
      return false;
    }
  });
}

/** Returns the description of an image. `images` has extra entries for the catalogue, as YAML. */
export function imageDefinitionOf(image: string, images?: string): ImageDefinition | undefined {
  const registry = new Registry(images === undefined ? {} : { images: parseCatalogue(images) });
  const [withoutDigest = ''] = image.split('@');
  try {
    return registry.known(parseReference(withoutDigest))?.definition;
  } catch {
    // Ignore the error here: the deployment reports the invalid image name.
    return undefined;
  }
}

/** Suggests popular images for likely typos: `ngnix` -> `nginx`. */
export function suggestImages(names: readonly string[]): Readonly<Record<string, string>> {
  const popular = describedNames.filter((name) => !name.includes('/'));
  return Object.fromEntries(
    names.flatMap((name) => {
      const plain = name.replace(/[:@].*/s, '');
      const meant = plain.length < 5 || plain.includes('/') ? undefined : closestSpelling(plain, popular);
      return meant !== undefined && !popular.includes(plain) && Math.abs(meant.length - plain.length) <= 1
        ? [[name, meant]]
        : [];
    }),
  );
}
