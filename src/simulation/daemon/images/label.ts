import type { Labels } from '../../../api';
import { descriptionLabel } from '../../../api';
import { Catalogue } from './catalogue';
import type { ImageDefinition } from './definition';
import { readDescription } from './description';

/** Caches images extended by a description label, by the label's text. */
const described = new WeakMap<ImageDefinition, Map<string, ImageDefinition>>();

/** Extends an image with the description in a container's label. An invalid label is ignored. */
export function withLabelDescription(labels: Labels | null | undefined, image: ImageDefinition): ImageDefinition {
  const text = labels?.[descriptionLabel];
  if (text === undefined) return image;
  const known = described.get(image) ?? new Map<string, ImageDefinition>();
  described.set(image, known);
  let result = known.get(text);
  if (!result) {
    result = image;
    try {
      const description = readDescription(JSON.parse(text), descriptionLabel, image.name);
      result = {
        ...new Catalogue().describe(description, image.name, '', image),
        described: { ...image.described, ...description.fields },
        ...(image.records && { records: image.records }),
      };
    } catch {
      // Ignore the invalid label: its error was already reported when the stack file was read.
    }
    known.set(text, result);
  }
  return result;
}
