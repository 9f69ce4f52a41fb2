// Reads a stack's env files as Compose does, and writes them so that Docker, which takes each line literally, gets the same values.
import { parseEnvFile } from '../formats/env-file';
import { decodeTextFile, decodeUtf8File } from '../formats/text';
import { readDotEnv } from '../stack/compose/dotenv';
import { lookupIn } from '../stack/compose/template';
import { fullPath } from '../stack/compose-files/model/canonical';
import { toItems } from '../stack/fixes/yaml/editor';
import { readPairs } from '../stack/proxies/pairs';
import type { YamlMap, YamlValue } from '../stack/yaml/values';
import { isList, isMap } from '../stack/yaml/values';
import type { Definition, EnvFile, Place, Variables } from './definitions';
import { evaluate, isEnvFile } from './definitions';
import { variablesInText } from './uses';

export interface LiteralFile {
  /** The absolute path of the owner's file. */
  readonly path: string;
  /** The text for Docker. Undefined if it reads the same values in the owner's file. */
  readonly text: string | undefined;
  /** The services that name the file. */
  readonly users: readonly string[];
  /** True if Compose would give these services different values, because the file refers to their own. */
  readonly isAmbiguous: boolean;
}

interface Source {
  readonly name: string;
  readonly path: string;
  readonly isRaw: boolean;
  /** Undefined for an optional file that is missing. */
  readonly bytes: Uint8Array | undefined;
}

/** The values that one service gets from a file. */
interface Reading {
  readonly service: string;
  readonly values: Variables;
  /** The names that the service's `environment` overrides. */
  readonly overridden: ReadonlySet<string>;
}

/** Returns the files by their variable. Throws if one is missing or invalid, and never quotes a value. */
export async function translateEnvFiles(
  services: YamlValue | undefined,
  definitions: Iterable<readonly [string, Definition]>,
  place: Place,
): Promise<Map<string, LiteralFile>> {
  const files = new Map([...definitions].flatMap(([name, one]) => (isEnvFile(one) ? [[name, one] as const] : [])));
  const found = new Map<string, { readonly source: Source; readonly readings: Reading[] }>();

  for (const [service, settings] of Object.entries(isMap(services) ? services : {})) {
    if (!isMap(settings)) continue;

    const overridden = new Set(readPairs(settings.environment, []).map(({ key }) => key));
    const known = { ...readOwnValues(settings, place.env), ...place.env };
    const earlier: Record<string, string> = {};

    for (const entry of toItems(settings.env_file)) {
      const [variable = ''] = variablesInText(String(entry));
      const file = files.get(variable);
      if (!file) continue;

      const { source, readings } = found.get(variable) ?? { source: await readSource(file, place), readings: [] };
      const values = readValues(source, known, earlier);
      Object.assign(earlier, values);
      found.set(variable, { source, readings: [...readings, { service, values, overridden }] });
    }
  }
  return new Map([...found].map(([name, { source, readings }]) => [name, translate(source, readings, place.env)]));
}

/** Returns a file's name with its variables filled in, and its absolute path. */
export function locateEnvFile(file: EnvFile, folder: string, env: Variables): Pick<Source, 'name' | 'path'> {
  const name = evaluate(file.env_file, env).value || file.env_file;
  return { name, path: fullPath(name, { folder, home: env.HOME ?? env.USERPROFILE ?? '~' }) };
}

async function readSource(file: EnvFile, { folder, env, disk }: Place): Promise<Source> {
  const { name, path } = locateEnvFile(file, folder, env);
  const bytes = await disk.read(path).catch((error: { code?: string }) => {
    // An optional file that is there must not be skipped, whatever keeps us from reading it.
    if (file.required === false && error.code === 'ENOENT') return undefined;
    throw new Error(`${name}: this file of variables can't be read`);
  });
  return { name, path, bytes, isRaw: file.format === 'raw' };
}

function readOwnValues({ environment = null }: YamlMap, env: Variables): Variables {
  const hasValue = (key: string) =>
    isList(environment) ? !environment.includes(key) : isMap(environment) && environment[key] !== null;
  const pairs = readPairs(environment, []).filter(({ key }) => hasValue(key));
  return Object.fromEntries(pairs.map(({ key, value }) => [key, evaluate(value, env).value ?? '']));
}

function readValues(
  { name, bytes = new Uint8Array(), isRaw }: Source,
  known: Variables,
  earlier: Variables,
): Variables {
  const text = decodeTextFile(bytes);
  const lookup = lookupIn(known);
  if (isRaw) {
    const pairs = parseEnvFile(text, name);
    return Object.fromEntries(
      pairs.flatMap(([key, value = lookup(key)]) => (value === undefined ? [] : [[key, value]])),
    );
  }

  const { variables, refusal } = readDotEnv(text, lookup, earlier);
  if (refusal) throw new Error(`${name}: line ${refusal.line}: ${refusal.why}`);
  return variables;
}

function translate({ name, path, bytes }: Source, readings: readonly Reading[], env: Variables): LiteralFile {
  const lines = new Map<string, string>();
  let isAmbiguous = false;

  for (const key of new Set(readings.flatMap(({ values }) => Object.keys(values)))) {
    const takers = readings.filter(({ overridden }) => !overridden.has(key));
    const candidates = new Set(takers.map(({ values }) => values[key]));
    const [value = readings.find(({ values }) => Object.hasOwn(values, key))?.values[key] ?? ''] = candidates;
    if (value.includes('\0')) throw new Error(`${name}: a value has a NUL character, which no variable can hold`);

    isAmbiguous ||= candidates.size > 1;
    lines.set(key, writeValue(value, Boolean(lookupIn(env)(key))));
  }

  const text = ['# Swarmscope wrote this for one deployment.', ...[...lines].map((pair) => pair.join('='))].join('\n');
  const users = [...new Set(readings.map(({ service }) => service))];
  return { path, text: bytes && hasLines(bytes, lines) ? undefined : `${text}\n`, users, isAmbiguous };
}

const needsTemplate = /[\r\n]|\{\{/;

/**
 * A swarm expands Go templates in a variable. So a template's string carries what a line can't: a line break, two
 * braces, or an empty value, which Docker would replace with its own variable of that name.
 */
const writeValue = (value: string, isSetOutside: boolean): string =>
  needsTemplate.test(value) || (value === '' && isSetOutside) ? `{{${JSON.stringify(value)}}}` : value;

/** Returns true if Docker reads exactly these lines in a file. */
function hasLines(bytes: Uint8Array, lines: ReadonlyMap<string, string>): boolean {
  try {
    const read = new Map(parseEnvFile(decodeUtf8File(bytes), ''));
    return read.size === lines.size && [...lines].every(([key, value]) => read.get(key) === value);
  } catch {
    return false;
  }
}
