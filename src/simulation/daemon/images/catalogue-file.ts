import { parseDocument, visit } from 'yaml';
import { isRecord } from '../../../formats/collections';
import { isImageReference, parseReference } from '../../../formats/reference';
import type { Description } from './description';
import { CatalogueError, readDescription } from './description';
import { splitImagesText, withImageRecords } from './images-text';
import type { ImageRecord } from './records';
import { readImageRecord } from './records';

function parseYaml(text: string): unknown {
  if (text === '') return undefined;
  try {
    const document = parseDocument(text, { logLevel: 'error' });
    const [error] = document.errors;
    if (error) throw error;
    // Keep the source text of numbers: the tag `1.10` isn't 1.1.
    visit(document, {
      Scalar: (_, node) => {
        if (typeof node.value === 'number' && node.source !== String(node.value)) node.value = node.source;
      },
    });
    return document.toJS();
  } catch (error) {
    throw new CatalogueError(`not valid YAML: ${(error as Error).message}`);
  }
}

function readDescriptions(list: unknown): Description[] {
  if (list === null || list === undefined) return [];
  if (!Array.isArray(list)) throw new CatalogueError('must be a list of images');

  return list.map((entry: unknown, index) => {
    const name = isRecord(entry) ? entry.name : undefined;
    return readDescription(entry, `image ${typeof name === 'string' ? name : index + 1}`);
  });
}

/** Reads what `swarmscope images` has recorded from registries. */
function readRecorded(recorded: unknown): ImageRecord[] {
  if (recorded === null || recorded === undefined) return [];
  if (!isRecord(recorded)) throw new CatalogueError('recorded must be a mapping from image names to their facts');

  return Object.entries(recorded).map(([name, facts]) => {
    const record = isRecord(facts) ? readImageRecord({ ...facts, name, source: 'registry' }) : undefined;
    if (!record)
      throw new CatalogueError(`recorded: ${name} must be the name of an image, with a mapping of its facts`);
    return record;
  });
}

function readRecordList(json: string): ImageRecord[] {
  try {
    return (JSON.parse(json) as unknown[]).flatMap((record) => readImageRecord(record) ?? []);
  } catch {
    throw new CatalogueError('must be one YAML document');
  }
}

function sectionsOf(text: string): { readonly images: unknown; readonly records: readonly ImageRecord[] } {
  const { file, recordLists } = splitImagesText(text);
  const value = parseYaml(file);
  const hasSections = isRecord(value) && ('images' in value || 'recorded' in value);
  const { images, recorded } = hasSections ? value : { images: value, recorded: undefined };

  return { images, records: [...readRecorded(recorded), ...recordLists.flatMap(readRecordList)] };
}

const repositoryOf = (image: string): string => (isImageReference(image) ? parseReference(image).repository : image);

/** Cuts a valid images text into one text for each image that it concerns. Each also has the image's bases. */
export function imagesTextsFor(text: string, wanted: readonly string[]): Map<string, string> {
  const { images, records } = sectionsOf(text);
  const entries = (images ?? []) as readonly { readonly name: string; readonly like?: string }[];
  const entriesOf = Map.groupBy(entries, ({ name }) => repositoryOf(name));
  const recordsOf = Map.groupBy(records, ({ name }) => repositoryOf(name));
  const texts = new Map<string, string>();

  for (const image of wanted) {
    const repositories = new Set([repositoryOf(image)]);
    for (const repository of repositories) {
      for (const { like } of entriesOf.get(repository) ?? []) if (like) repositories.add(repositoryOf(like));
      for (const { dockerfile } of recordsOf.get(repository) ?? [])
        if (dockerfile?.base) repositories.add(repositoryOf(dockerfile.base));
    }

    const ownEntries = [...repositories].flatMap((repository) => entriesOf.get(repository) ?? []);
    const ownRecords = [...repositories].flatMap((repository) => recordsOf.get(repository) ?? []);
    if (ownEntries.length + ownRecords.length > 0)
      texts.set(image, withImageRecords(JSON.stringify(ownEntries), ownRecords) ?? '');
  }
  return texts;
}

/**
 * Parses additions to the catalogue: a YAML list of images, or a mapping with `images` and `recorded`. Throws
 * CatalogueError.
 */
export function parseCatalogue(text: string): readonly Description[] {
  const { images, records } = sectionsOf(text);
  return [
    ...readDescriptions(images),
    ...records.map((record) => ({ name: record.name, fields: {}, behaviour: {}, variants: {}, record })),
  ];
}
