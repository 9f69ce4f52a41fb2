import { Document, isScalar, visit } from 'yaml';
import { parsePorts } from '../../../formats/ports';
import { formatDuration, parseDuration } from '../../../stack';
import { toAbsolutePath } from '../../../stack/compose/paths';
import { lookupIn } from '../../../stack/compose/template';
import type { Convert, Converts, Place } from '../../../stack/compose-files/model/canonical';
import { asList, convertEntries, everyEntry } from '../../../stack/compose-files/model/canonical';
import { ComposeReader } from '../../../stack/compose-files/model/read';
import { goText } from '../../../stack/yaml/scalars';
import type { YamlMap, YamlValue } from '../../../stack/yaml/values';
import { isList, isMap } from '../../../stack/yaml/values';
import type { HostProcess } from '../../../terminal/host-process';
import { configHash } from '../engine/body';
import type { Arguments } from './arguments';
import type { Compose } from './compose';
import { oldDialect } from './dialect';
import { sortedServices } from './project';

const sources: Convert = (value) => (isList(value) ? value.map((one) => (isMap(one) ? one : { source: one })) : value);

/**
 * Converts `KEY=value` strings to a mapping, in which a bare key gets the value `alone`. A mapping's numbers become
 * strings unless `keeps` is true.
 */
const pairs =
  (alone: YamlValue, keeps: boolean): Convert =>
  (value) => {
    if (isMap(value)) {
      const kept = (one: YamlValue) => (keeps || one === null ? one : goText(one));
      return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, kept(one)]));
    }
    const texts = isList(value) ? value.map(goText) : [];
    return Object.fromEntries(
      texts.map((text) => {
        const at = text.indexOf('=');
        return at < 0 ? [text, alone] : [text.slice(0, at), text.slice(at + 1)];
      }),
    );
  };

const numberOf = (value: YamlValue): YamlValue =>
  typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value;

const ports: Convert = (value) => {
  if (!isList(value)) return value;
  return value.flatMap((one): YamlValue[] => {
    if (isMap(one)) return [Object.fromEntries(Object.entries(one).map(([key, given]) => [key, numberOf(given)]))];
    return parsePorts(goText(one)).map(({ port, hostIP, hostPort }): YamlValue => {
      const [target = '', protocol = 'tcp'] = port.split('/');
      if (hostIP !== '') return `${hostIP}:${hostPort}:${target}/${protocol}`;
      return {
        ...(protocol === 'tcp' ? {} : { protocol }),
        ...(hostPort === '' ? {} : { published: numberOf(hostPort) }),
        target: Number(target),
      };
    });
  });
};

const volumes: Convert = (value, { folder, home }) => {
  if (!isList(value)) return value;
  return value.map((one) => {
    const full = (path: string) => (/^[.~]/.test(path) ? toAbsolutePath(folder, path.replace(/^~/, home)) : path);
    if (isMap(one))
      return one.type === 'bind' && typeof one.source === 'string' ? { ...one, source: full(one.source) } : one;
    const [source = '', target, mode = 'rw'] = goText(one).split(':');
    return target === undefined ? source : `${full(source)}:${target}:${mode}`;
  });
};

/** Rewrites a duration in the largest unit that divides it evenly: `1m30s` becomes `90s`. */
const wholeUnits: Convert = (value) => {
  const time = parseDuration(goText(value));
  const unit = (
    [
      ['h', 3600e9],
      ['m', 60e9],
      ['s', 1e9],
      ['ms', 1e6],
      ['us', 1e3],
    ] as const
  ).find(([, size]) => time % size === 0);
  return time === 0 || !unit ? formatDuration(time) : `${time / unit[1]}${unit[0]}`;
};

const service: Converts = {
  build: (value, place) => {
    const long = isMap(value) ? value : { context: value };
    const context = { context: (path: YamlValue) => toAbsolutePath(place.folder, goText(path)) };
    return convertEntries(long, { ...context, args: pairs(null, true), labels: pairs('', false) }, place);
  },
  configs: sources,
  depends_on: (value) =>
    isList(value) ? Object.fromEntries(value.map((name) => [goText(name), { condition: 'service_started' }])) : value,
  deploy: (value, place) => {
    const cpus = { cpus: (one: YamlValue) => Number(one) };
    const resources: Convert = (one) =>
      convertEntries(
        one,
        { limits: (it) => convertEntries(it, cpus, place), reservations: (it) => convertEntries(it, cpus, place) },
        place,
      );
    return convertEntries(value, { labels: pairs('', false), resources }, place);
  },
  dns: asList,
  dns_search: asList,
  env_file: asList,
  environment: pairs(null, true),
  extends: (value) => (isMap(value) ? value : { service: value }),
  extra_hosts: (value) =>
    isMap(value) ? Object.entries(value).map(([host, address]) => `${host}:${goText(address)}`) : value,
  healthcheck: (value, place) =>
    convertEntries(value, { interval: wholeUnits, timeout: wholeUnits, start_period: wholeUnits }, place),
  labels: pairs('', false),
  networks: (value) => (isList(value) ? Object.fromEntries(value.map((name) => [goText(name), null])) : value),
  ports,
  secrets: sources,
  sysctls: pairs('', false),
  tmpfs: asList,
  volumes,
  volumes_from: (value) =>
    isList(value)
      ? value.map((one) => {
          const [name, mode = 'rw'] = goText(one).split(':');
          return `service:${name}:${mode}`;
        })
      : value,
};

const object: Converts = {
  driver_opts: pairs('', false),
  labels: pairs('', false),
  file: (path, { folder }) => toAbsolutePath(folder, goText(path)),
};
const each = (converts: Converts) => everyEntry((one, place) => convertEntries(one ?? {}, converts, place));

/** Converts a file to the forms that `docker-compose config` prints, which are less expanded than current Compose's. */
function oldForms(file: YamlMap, place: Place): YamlMap {
  const sections = {
    services: each(service),
    networks: each(object),
    volumes: each(object),
    secrets: each(object),
    configs: each(object),
  };
  return convertEntries(file, sections, place) as YamlMap;
}

/** Reads the project's files again, in the forms that `docker-compose config` prints. */
function formsOf(process: HostProcess, { project }: Compose): Promise<YamlMap> {
  const home = process.env.HOME ?? '';
  const dialect = { ...oldDialect(process.cwd), canonical: oldForms };
  const reader = new ComposeReader({ files: process.files, home, dialect, warn: () => {} });
  const lookup = lookupIn(project.environment);
  return reader.files(project.files, { folder: project.folder, lookup, above: [] });
}

/** Matches the strings that YAML 1.1 treats as booleans. They are printed in double quotes. */
const likeYesNo = /^(?:y|n|yes|no|on|off|true|false)$/i;

function configText(file: YamlMap, { project }: Compose): string {
  const services = Object.entries(isMap(file.services) ? file.services : {}).flatMap(([name, value]) => {
    const own = project.services[name] ?? project.disabled[name];
    if (!own || !isMap(value)) return [];
    const { env_file: _, environment, ...rest } = value;
    // The variables from `env_file` are printed under `environment`.
    const given = Object.entries(isMap(environment) ? environment : {}).filter(([, value]) => value !== null);
    const all = { ...own.environment, ...Object.fromEntries(given) };
    return [[name, Object.keys(all).length > 0 ? { ...rest, environment: all } : rest]];
  });
  const sections = Object.entries(file).filter(
    ([key, value]) => !key.startsWith('x-') && !(isMap(value) && Object.keys(value).length === 0),
  );
  const whole = { ...Object.fromEntries(sections), services: Object.fromEntries(services), version: versionOf(file) };
  const options = { sortMapEntries: true, version: '1.1' } as const;
  const document = new Document(JSON.parse(JSON.stringify(whole).replaceAll('$', '$$$$')), options);
  visit(document, {
    Scalar(_, node) {
      if (isScalar(node) && typeof node.value === 'string' && likeYesNo.test(node.value)) node.type = 'QUOTE_DOUBLE';
    },
  });
  return `${document.toString({ indentSeq: false, singleQuote: true, lineWidth: 0 })}\n`;
}

/** Returns the file's `version`, or the newest one (3.9) if it has none. */
function versionOf({ version }: YamlMap): string {
  return version === undefined ? '3.9' : goText(version);
}

/** Implements `docker-compose config`, which prints the merged Compose files. */
export async function config(compose: Compose, given: Arguments): Promise<number> {
  const { project, stdout, process } = compose;
  const print = (lines: readonly string[]) => stdout.write(lines.map((line) => `${line}\n`).join(''));
  const hash = given.value('hash');
  if (given.has('quiet')) return 0;
  if (given.has('profiles')) {
    const all = Object.values({ ...project.services, ...project.disabled });
    print([...new Set(all.flatMap(({ profiles }) => profiles ?? []))].sort());
  } else if (given.has('services')) print(sortedServices(compose.project));
  else if (given.has('volumes')) print(Object.keys(project.volumes));
  else if (hash !== undefined) {
    const names = hash === '*' ? Object.keys(project.services) : hash.split(',');
    print(compose.services(names, false).map((one) => `${one.name} ${configHash(project.services[one.name]!)}`));
  } else stdout.write(configText(await formsOf(process, compose), compose));
  return 0;
}
