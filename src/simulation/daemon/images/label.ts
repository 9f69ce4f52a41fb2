import type { Labels } from '../../../api';
import { descriptionLabel, imagesLabel } from '../../../api';
import { isImageReference, parseReference } from '../../../formats/reference';
import { Catalogue } from './catalogue';
import { parseCatalogue } from './catalogue-file';
import type { ImageDefinition } from './definition';
import { readDescription } from './description';
import { withRecordedPorts } from './registry';

interface Labelled {
  readonly Image?: string | undefined;
  readonly Labels?: Labels | null | undefined;
}

/** Caches the images that labels have changed, by the image's name and the labels' texts. */
const labelled = new WeakMap<ImageDefinition, Map<string, ImageDefinition>>();

/** Extends an image with what a container's labels say about it. Invalid labels are ignored. */
export function withLabelDescription({ Image = '', Labels }: Labelled, image: ImageDefinition): ImageDefinition {
  const [images, description] = [Labels?.[imagesLabel], Labels?.[descriptionLabel]];
  if (images === undefined && description === undefined) return image;

  const known = labelled.get(image) ?? new Map<string, ImageDefinition>();
  labelled.set(image, known);
  const key = JSON.stringify([Image, images, description]);

  let result = known.get(key);
  if (!result) {
    result = image;
    try {
      if (images !== undefined) result = fromImagesFile(images, Image, result);
      if (description !== undefined) result = described(description, result);
    } catch {
      // Ignore the invalid label: its error was already reported when the stack file was read.
    }
    known.set(key, result);
  }
  return result;
}

/** An image that the simulation has built stays as it is, and so does one that the text doesn't concern. */
function fromImagesFile(text: string, name: string, image: ImageDefinition): ImageDefinition {
  if (image.steps || !isImageReference(name)) return image;

  // The digest in a deployed image's name is one that the simulation made up.
  const reference = { ...parseReference(name), digest: undefined };
  const catalogue = new Catalogue(parseCatalogue(text));
  const records = catalogue.recordsOf(reference);
  const listed = catalogue.get(reference.repository, reference.tag);

  if (records.length > 0) return withRecordedPorts({ ...listed, records });
  return listed.described ? listed : image;
}

function described(text: string, image: ImageDefinition): ImageDefinition {
  const description = readDescription(JSON.parse(text), descriptionLabel, image.name);
  return {
    ...new Catalogue().describe(description, image.name, '', image),
    described: { ...image.described, ...description.fields },
    startTime: description.behaviour.readyAfter ?? image.startTime,
    ...(image.records && { records: image.records }),
  };
}
