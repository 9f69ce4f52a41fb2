import table from './catalogue/own-settings.json';
import type { ImageDefinition } from './definition';
import type { Description } from './description';
import { readDescription } from './description';
import { isOlderVersion, releaseOf } from './releases';
import { envToMap } from './words';

/**
 * A row of own-settings.json: settings for the named images only, which images that are `like` them don't inherit. Any
 * other keys are fields of an image description.
 */
interface Row {
  readonly images: string;
  /** A pattern for the image's system, first program and tag, as in `debian php-fpm 8.3-fpm`. */
  readonly where?: string;
  /**
   * The first release with these settings. A list names the first release of each series, and its last entry also
   * covers later series.
   */
  readonly since?: string;
  readonly before?: string;
  /**
   * Each variable's values by release, as `RELEASE=VALUE` pairs such as `13.9=1.16 13.14=1.17 14.0=`. A value applies
   * from that release on, and an empty value removes the variable.
   */
  readonly byRelease?: Readonly<Record<string, string | undefined>>;
  /**
   * Variables to add after those of `byRelease`. A name without a value moves an existing variable to that position.
   */
  readonly environment?: readonly string[];
}

const rows: readonly Row[] = table;

function hasReached(release: string, since: string): boolean {
  const firsts = since.split(' ');
  const first = firsts.find((candidate) => release.startsWith(candidate.replace(/\d+$/, ''))) ?? firsts.at(-1)!;
  return !isOlderVersion(release, first);
}

/**
 * Merges a row's variables into an image's. Values may use `$OTHER` variables and the release's `{{version}}`,
 * `{{series}}` or `{{major}}`.
 */
function variablesWith({ env }: ImageDefinition, { byRelease = {}, environment = [] }: Row, release: string): string[] {
  const variables = envToMap(env);
  const set = (name: string, value: string | undefined) => {
    if (name !== 'PATH') variables.delete(name);
    if (value) variables.set(name, value);
  };
  for (const [name, values = ''] of Object.entries(byRelease)) {
    const steps = values.split(' ').map((step) => step.split('='));
    set(name, steps.findLast(([first]) => first && !isOlderVersion(release, first))?.[1]);
  }
  const numbers = release.match(/\d+/g) ?? [];
  const lengths: Readonly<Record<string, number>> = { major: 1, series: 2, version: 3 };
  for (const pair of environment) {
    const [name = '', text = `$${name}`] = pair.split(/=(.*)/);
    const length = lengths[/\{\{(\w+)/.exec(text)?.[1] ?? ''] ?? 0;
    // Skip a variable that needs more version numbers than the tag has, as with the tag `5`.
    if (numbers.length < length) continue;
    const value = text.replace(/\{\{\w+\}\}/, numbers.slice(0, length).join('.'));
    set(
      name,
      value.replace(/\$(\w+)/g, (_, other: string) => variables.get(other) ?? ''),
    );
  }
  return [...variables].map((pair) => pair.join('='));
}

/**
 * Applies the rows of own-settings.json that match an image and its release. The callback `extended` merges a
 * description into an image.
 */
export function withOwnSettings(
  image: ImageDefinition,
  tag: string,
  extended: (image: ImageDefinition, description: Description) => ImageDefinition,
): ImageDefinition {
  // The first `_VERSION` variable holds the release that the image's programs print. For a PHP application, that is
  // PHP's release.
  const named = image.env?.find((pair) => /^\w+_VERSION=/.test(pair))?.split('=')[1];
  const release = named ?? releaseOf(image, tag) ?? '';
  const kind = `${image.base} ${image.command?.[0]} ${tag}`;
  const own = rows.filter(({ images }) => ` ${images} `.includes(` ${image.name} `));
  return own.reduce((result, row) => {
    const { images: _images, where = '', since, before, byRelease: _, environment: __, ...fields } = row;
    if (!new RegExp(where).test(kind)) return result;
    if ((since && !hasReached(release, since)) || (before && !isOlderVersion(release, before))) return result;
    const description = readDescription(fields, `settings of ${image.name}`, image.name);
    return { ...extended(result, description), env: variablesWith(result, row, release) };
  }, image);
}
