import type { Service, ServiceSpec } from '../../../api';
import { imageLabel, shortName, stackLabel } from '../../../stack/convert/namespace';
import { guessStackName } from '../../../stack/language/stack-name';
import type { YamlValue } from '../../../stack/yaml/values';
import { isMap } from '../../../stack/yaml/values';

/**
 * Returns a function that rates how likely it is that a stack was deployed from a file, judging by the services and the
 * file's name. 0 means that the file belongs to another stack, or isn't a stack file.
 */
export function fileRating(
  stack: string,
  services: readonly Service[],
): (path: string, value: YamlValue | undefined) => number {
  const stacks = new Set(services.map(({ Spec }) => Spec.Labels?.[stackLabel]));
  const running = new Map(
    services.flatMap(({ Spec }) => (Spec.Labels?.[stackLabel] === stack ? [[shortName(stack, Spec.Name), Spec]] : [])),
  );
  return (path, value) => {
    const guessed = guessStackName(path);
    if (!isMap(value) || !isMap(value.services) || (guessed !== stack && stacks.has(guessed))) return 0;
    const written = Object.entries(value.services);
    const sum = written.reduce((total, [name, service]) => total + likeness(service, running.get(name)), 0);
    const share = sum / Math.max(1, new Set([...running.keys(), ...Object.keys(value.services)]).size);
    if (guessed === stack && (share > 0 || running.size === 0)) return share + 0.25;
    return share >= 0.4 ? share : 0;
  };
}

/** Rates from 0 to 1 how well a file's service fits the running one of its name. The image counts most. */
function likeness(service: YamlValue, spec: ServiceSpec | undefined): number {
  if (!spec) return 0;
  const image = isMap(service) ? service.image : undefined;
  // An override file names no image. An image with a variable may match any image.
  if (typeof image !== 'string') return 0.5;
  if (!image.includes('$') && repositoryOf(image) !== repositoryOf(spec.Labels?.[imageLabel] ?? '')) return 0.2;
  const [words, deployed] = [wordsIn(service), new Set(wordsIn(spec))];
  return 0.7 + (0.3 * words.filter((word) => deployed.has(word)).length) / Math.max(1, words.length);
}

const repositoryOf = (image: string): string => image.replace(/(?::[^/]*)?(?:@.*)?$/, '');

/**
 * Returns the words in all nested values. Keys are ignored, because a stack file and a service spec use different ones.
 */
const wordsIn = (value: unknown): string[] =>
  typeof value === 'object' ? Object.values(value ?? {}).flatMap(wordsIn) : (String(value).match(/[a-z\d]+/gi) ?? []);
