import { isImageReference } from '../../../formats/reference';
import { closestSpelling } from '../../../formats/spelling';
import { describedNames } from '../../../simulation/daemon/images/catalogue';
import type { ImageDefinition } from '../../../simulation/daemon/images/definition';
import { imageFacts, isMissingImage } from '../../../simulation/daemon/images/facts';
import type { ComposeConfig } from '../../../stack/compose/types';

/**
 * Returns the stack's images that have no description. They are assumed to start, stay up and listen where the stack
 * expects.
 */
export const assumedImages = (config: ComposeConfig, images?: string): string[] =>
  undescribedNames(config).filter((name) => imageDefinitionOf(name, images)?.unknown);

export const missingImages = (config: ComposeConfig, images?: string): string[] =>
  undescribedNames(config).filter((name) => isMissingImage(name, images));

function undescribedNames({ services }: ComposeConfig): string[] {
  const names = Object.values(services).flatMap(({ image, extras }) =>
    image && !extras?.['x-swarmscope'] ? [image] : [],
  );
  return [...new Set(names)];
}

/** Returns an image as the simulation runs it, or undefined if the deployment refuses its name. */
export const imageDefinitionOf = (image: string, images?: string): ImageDefinition | undefined =>
  isImageReference(image) && !isMissingImage(image, images) ? imageFacts(image, images).definition : undefined;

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
