// Reads Traefik's flags, variables, labels and files as lists of dotted keys, and leaves out what Traefik never decodes.
import type { TraefikEntry } from './faults';
import { traefikLabelPrefix } from './labels';
import { traefikSettings } from './table';

/** An entry with the place of its key in the list that it came from. */
export type ListedEntry = readonly [key: string, value: string, index: number];

const flag = /^--?([^-=][^=]*)(?:=(.*))?$/s;
/** Traefik takes the flags below a name that the user chooses for switches, unless they hold a list. */
const takenForSwitch = /^(?:entrypoints|certificatesresolvers)\.(?!.*\.(?:middlewares|trustedips|resolvers)$)/i;

function takesNextWord(key: string): boolean {
  const kinds = traefikSettings.static.at(key)?.kindsIn(undefined) ?? [];
  return (
    !takenForSwitch.test(key) && !kinds.some((kind) => kind === 'boolean' || kind === 'switch' || kind === 'group')
  );
}

/**
 * Returns the flags of Traefik 2 or 3 in a command. A value may be the next word, as in `--configFile /traefik.yml`.
 * Traefik ignores everything from the first word that belongs to no flag.
 */
export function traefikFlags(words: readonly string[]): ListedEntry[] {
  const flags: ListedEntry[] = [];
  for (let at = words.findIndex((word) => word.startsWith('-')); at < words.length; at++) {
    const [, key, value] = flag.exec(words[at] ?? '') ?? [];
    if (key === undefined) break;

    const next = words[at + 1];
    if (value === undefined && next !== undefined && !next.startsWith('-') && takesNextWord(key))
      flags.push([key, next, at++]);
    else flags.push([key, value ?? 'true', at]);
  }
  return flags;
}

export const traefikVariablePrefix = 'TRAEFIK_';

/** Returns the settings in variables. Traefik reads those whose names start like one of its sections. */
export function traefikVariables(variables: readonly TraefikEntry[], release: string | undefined): ListedEntry[] {
  const starts = traefikSettings.static.fieldsIn(release).map(({ name }) => traefikVariablePrefix + name.toUpperCase());
  return variables.flatMap(([name, value], index): ListedEntry[] => {
    const key = name.slice(traefikVariablePrefix.length).toLowerCase().replaceAll('_', '.');
    return starts.some((start) => name.startsWith(start)) ? [[key, value, index]] : [];
  });
}

const decodedLabel = /^traefik\.(?:enable|http|tcp|(udp)|(swarm)\.|docker\.|tls\.stores\.default)/i;

/** Returns true if some release of Traefik decodes a label. */
export const isDecodedLabel = (label: string): boolean => decodedLabel.test(label);

/** Returns the labels that Traefik decodes. It ignores others, such as `traefik.port` of version 1. */
export function traefikLabels(labels: readonly TraefikEntry[], release: string | undefined): ListedEntry[] {
  return labels.flatMap(([label, value], index): ListedEntry[] => {
    const match = decodedLabel.exec(label);
    const newSection = match?.[1] ?? match?.[2];
    const isTooOld = newSection && traefikSettings.labels.field(newSection)?.kindsIn(release).length === 0;
    return match && !isTooOld ? [[label.slice(traefikLabelPrefix.length), value, index]] : [];
  });
}

const isScalar = (value: unknown): boolean => typeof value !== 'object' || value instanceof Date;

/**
 * Flattens the content of a file into dotted keys: `{api: {insecure: true}}` becomes `api.insecure`. The items of a list
 * are joined with commas. Traefik skips a key without a value.
 */
export function flattenTraefikFile(content: unknown, key = ''): TraefikEntry[] {
  if (content === null || content === undefined) return [];
  if (isScalar(content)) return [[key, String(content)]];
  if (Array.isArray(content) && content.every(isScalar)) return [[key, content.join(',')]];

  const inner = Object.entries(content).flatMap(([name, value]) =>
    flattenTraefikFile(value, key ? `${key}.${name}` : name),
  );
  return inner.length > 0 || key === '' ? inner : [[key, 'true']];
}

/** Returns the entries of a file that Traefik decodes. It ignores a section at the top that it doesn't know. */
export function decodedInFile(
  part: 'static' | 'routes',
  entries: readonly TraefikEntry[],
  release: string | undefined,
): TraefikEntry[] {
  const sections = new Set(traefikSettings[part].fieldsIn(release).map(({ name }) => name.toLowerCase()));
  return entries.filter(([key]) => sections.has(key.replace(/\..*/s, '').toLowerCase()));
}

/** The places of the static configuration file, in the order in which Traefik tries them. */
export const traefikStaticFiles: readonly string[] = ['/etc/traefik/traefik', '/traefik'].flatMap((stem) =>
  ['toml', 'yaml', 'yml'].map((end) => `${stem}.${end}`),
);
