import { BadTemplate, MissingVariable } from '../../../stack/compose/substitute';
import { canonical } from '../../../stack/compose-files/model/canonical';
import type { Project } from '../../../stack/compose-files/model/project';
import type { Dialect } from '../../../stack/compose-files/model/read';
import { composeFile } from '../../../stack/compose-files/model/schema';
import type { Schema } from '../../../stack/schema/schema';
import type { SchemaError } from '../../../stack/schema/validate';
import type { Path, YamlMap, YamlValue } from '../../../stack/yaml/values';
import { isMap } from '../../../stack/yaml/values';

/** The keys that were added to Compose files after Compose 1.29. */
const newer = {
  file: ['name', 'include'],
  service:
    'annotations attach cgroup develop gpus label_file post_start pre_stop provider pull_refresh_after uts'.split(' '),
};

function without(schema: Schema, names: readonly string[]): Schema {
  const properties = Object.entries(schema.properties ?? {}).filter(([name]) => !names.includes(name));
  return { ...schema, properties: Object.fromEntries(properties) };
}

const services = composeFile.properties!.services!;
const [[serviceName, service]] = services.named as [readonly [RegExp, Schema]];
const schema: Schema = {
  ...without(composeFile, newer.file),
  properties: {
    ...without(composeFile, newer.file).properties,
    services: { ...services, named: [[serviceName, without(service, newer.service)]] },
  },
};

const hint = `

You might be seeing this error because you're using the wrong Compose file version. Either specify a supported version (e.g "2.2" or "3.3") and place your service definitions under the \`services\` key, or omit the \`version\` key and place your service definitions at the root of the file to use version 1.
For more on the Compose file format versions, see https://docs.docker.com/compose/compose-file/`;

const typeWords: Readonly<Record<string, string>> = {
  list: 'an array',
  mapping: 'an object',
  integer: 'an integer',
};

/** Rewords a schema error's list of types: `must be a string or number` becomes `a string, or a number`. */
function typesIn(text: string): string {
  const words = text.replace('must be a ', '').split(/, | or /);
  const told = words.map((word) => typeWords[word] ?? `a ${word}`);
  return told.length === 1 ? told[0]! : `${told.slice(0, -1).join(', ')}, or ${told.at(-1)}`;
}

function valueAt(value: YamlValue | undefined, path: Path): YamlValue | undefined {
  return path.reduce<YamlValue | undefined>(
    (at, part) => (Array.isArray(at) || isMap(at) ? (at as YamlMap)[part] : undefined),
    value,
  );
}

/** The allowed types of the keys that have several forms, worded for errors, in the schema's order. */
const unions: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    ['annotations', 'environment', 'labels', 'sysctls', 'extra_hosts'].map((key) => [key, 'an object, or an array']),
  ),
  networks: 'an array, or an object',
  depends_on: 'an array, or an object',
};

/** Returns the key by which the real `docker-compose` sorts several errors: the text of the invalid value. */
function rank({ kind, path }: SchemaError, value: YamlMap): string {
  return kind === 'unknown'
    ? 'Additional'
    : JSON.stringify(valueAt(value, path.slice(0, 3)) ?? null).replaceAll('"', "'");
}

function told(error: SchemaError, value: YamlMap): string {
  const path = error.path.filter((part) => typeof part !== 'number').join('.');
  if (error.kind === 'unknown') return `Unsupported config option for ${path}: '${error.entry}'`;
  if (error.kind === 'choice') {
    const choices = error.text.match(/"[^"]*"/g)!.map((one) => one.slice(1, -1));
    const given = JSON.stringify(valueAt(value, error.path));
    const last = choices.pop()!;
    return `${path} contains ${given}, which is an invalid type, it should be a ${choices.join(', ')}, or a ${last}`;
  }
  const union = error.path.length === 3 ? unions[String(error.path[2])] : undefined;
  if (union && error.kind === 'type') return `${path} contains an invalid type, it should be ${union}`;
  if (error.kind !== 'type') return `${path} ${error.text.replace(/^Must/, 'must')}`;
  const inList = typeof error.path.at(-1) === 'number';
  const given = inList ? `${JSON.stringify(valueAt(value, error.path))}, which is` : '';
  return `${path} contains ${given ? `${given} ` : ''}an invalid type, it should be ${typesIn(error.text)}`;
}

/** Formats a file's path for error messages, relative to the working directory if it lies inside. */
export function shownFile(path: string, cwd: string): string {
  return path.startsWith(`${cwd}/`) ? `./${path.slice(cwd.length + 1)}` : path;
}

/** Throws for a service without an image, an undefined dependency or volume, or a dependency cycle. */
function check(project: Project): void {
  const all = { ...project.services, ...project.disabled };
  for (const [name, { image, build, depends_on: needs = {}, volumes = [] }] of Object.entries(all)) {
    if (!image && !build) {
      const why = `Service ${name} has neither an image nor a build context specified. At least one must be provided.`;
      throw new Error(`The Compose file is invalid because:\n${why}`);
    }
    for (const needed of Object.keys(needs))
      if (!(needed in all)) throw new Error(`Service '${name}' depends on service '${needed}' which is undefined.`);
    for (const { type, source, target, read_only: readOnly } of volumes) {
      if (type !== 'volume' || !source || source in project.volumes) continue;
      const mount = `${source}:${target}:${readOnly ? 'ro' : 'rw'}`;
      const why = 'but no declaration was found in the volumes section.';
      throw new Error(`Named volume "${mount}" is used in service "${name}" ${why}`);
    }
  }
  const done = new Set<string>();
  const visit = (name: string, above: readonly string[]): void => {
    if (done.has(name)) return;
    if (above.includes(name)) throw new Error(`Circular dependency between ${above.at(-1)} and ${name}`);
    for (const next of Object.keys(all[name]?.depends_on ?? {})) visit(next, [...above, name]);
    done.add(name);
  };
  for (const name of Object.keys(all)) visit(name, []);
}

const sections = ['services', 'networks', 'volumes', 'secrets', 'configs'];
const mapped = (map: YamlMap, change: (one: YamlValue) => YamlValue): YamlMap =>
  Object.fromEntries(Object.entries(map).map(([name, one]) => [name, change(one)]));

/** Returns the file rules and error messages of `docker-compose` 1.29. */
export function oldDialect(cwd: string): Dialect {
  return {
    takesDuplicates: true,
    rootName: 'default',
    schema,
    prepare(file, value) {
      const { version } = value;
      const shown = shownFile(file, cwd);
      if (Object.keys(value).length === 0)
        throw new Error(`Top level object in '${shown}' needs to be an object not '<class 'NoneType'>'.`);
      if (version !== undefined && !/^[1-3](?:\.\d+)?$/.test(String(version)))
        throw new Error(`Version "${String(version)}" in "${shown}" is invalid.`);
      const isFirst =
        version === undefined && !sections.some((name) => name in value) && Object.values(value).every(isMap);
      if (isFirst)
        return { version: '1', services: mapped(value, (one) => ({ network_mode: 'bridge', ...(one as YamlMap) })) };
      // Turn a null service into an empty mapping, so that it is reported as a service without an image.
      return isMap(value.services) ? { ...value, services: mapped(value.services, (one) => one ?? {}) } : value;
    },
    invalid(file, errors, value) {
      const top = errors.find((one) => one.kind === 'unknown' && one.path.length === 0);
      const real = errors.filter(({ kind }) => kind !== 'oneOf');
      const unknown = real.filter(({ kind }) => kind === 'unknown').sort((a, b) => (a.entry! < b.entry! ? -1 : 1));
      // If several keys are unknown, only the alphabetically first is reported.
      const kept = real
        .filter((one) => one.kind !== 'unknown' || one === unknown[0])
        .sort((a, b) => (rank(a, value) < rank(b, value) ? -1 : 1));
      const why = top
        ? `'${top.entry}' does not match any of the regexes: '^x-'${hint}`
        : kept.map((one) => told(one, value)).join('\n');
      return `The Compose file '${shownFile(file, cwd)}' is invalid because:\n${why}`;
    },
    tellTemplate(path, text, why) {
      const [section = '', name = '', option = ''] = path.map(String);
      const place = `"${option}" option in ${section.replace(/s$/, '')} "${name}"`;
      if (why instanceof BadTemplate) return `Invalid interpolation format for ${place}: "${text}"`;
      if (!(why instanceof MissingVariable))
        return `Error while attempting to convert ${path.join('.')} to appropriate type: ${why.message}`;
      const where = `"${option}" option interpolating ${text} in ${section.replace(/s$/, '')} "${name}"`;
      return `Missing mandatory value for ${where}: ${why.message}`;
    },
    tellUnset: (name) => `The ${name} variable is not set. Defaulting to a blank string.`,
    remarks: (_, { services: all }) => {
      const users = Object.entries(isMap(all) ? all : {}).flatMap(([name, one]) =>
        isMap(one) && one.configs ? [name] : [],
      );
      if (users.length === 0) return [];
      const why = "Compose does not support 'configs' configuration - use `docker stack deploy` to deploy to a swarm.";
      return [`Some services (${users.sort().join(', ')}) use the 'configs' key, which will be ignored. ${why}`];
    },
    canonical,
    check,
  };
}
