// Traefik's static configuration, which it reads at startup.
import type { Process } from '../../../../simulation/unix';
import { settingsFile, settingsPath } from './files';
import type { Syntax } from './rule';
import { normalizeTraefikName } from './rule';
import { releaseOf } from './version';

/** Settings, keyed by lower-case name. */
export type Options = ReadonlyMap<string, string>;

/** Returns true if a setting or group with this name is present and isn't `false`. */
export const hasTraefikOption = (options: Options, name: string): boolean =>
  options.get(name) !== 'false' && [...options.keys()].some((key) => key === name || key.startsWith(`${name}.`));

export const isTraefikOptionOn = (options: Options, name: string): boolean =>
  /^(?:1|t|true)$/i.test(options.get(name) ?? '');

export interface Setup {
  readonly options: Options;
  /** The static configuration file, if there is one. */
  readonly file: string | undefined;
  /** True if Traefik's settings came from a readable configuration file. */
  readonly isRead: boolean;
  /**
   * True if the settings are for Traefik 2 or 3 and name at least one provider. If false, the real image may have a
   * settings file that the simulation lacks.
   */
  readonly isKnown: boolean;
  readonly image: string;
  /** The version as a number: 211 means 2.11. */
  readonly version: number;
  /** The rule syntax, or undefined if both are accepted. */
  readonly syntax: Syntax | undefined;
  /** The port of each entry point, by name. */
  readonly entryPoints: ReadonlyMap<string, number>;
}

type Setting = readonly [name: string, value: string];

const bareFlag = /^--?[\w.[\]-]+$/;
/** Traefik takes the flags below a name that the user chooses for switches, unless they hold a list. */
const takenForSwitch = /^--?(?:entrypoints|certificatesresolvers)\.(?!.*\.(?:middlewares|trustedips|resolvers)$)/i;
const switchValue = /^(?:true|false)$/i;

/**
 * Joins each flag with a value in the next word, as in `--configFile /traefik.yml`. A switch takes no such value.
 * Traefik 2 and 3 ignore all from the first word that belongs to no flag.
 */
function joinedFlags(argv: readonly string[]): string[] {
  const flags: string[] = [];
  for (const word of argv) {
    const last = flags.at(-1);
    if (word.startsWith('-')) flags.push(word);
    else if (last === undefined) continue;
    else if (bareFlag.test(last) && !takenForSwitch.test(last) && !switchValue.test(word))
      flags[flags.length - 1] = `${last}=${word}`;
    else break;
  }
  return flags;
}

function flagSettings({ argv }: Process): Setting[] {
  // Traefik 1 ignores spaces before a flag. A backslash at the end of a line in a stack file leaves such spaces.
  const words = argv.some((word) => /^\s*--docker\b/.test(word))
    ? argv.map((word) => word.trimStart())
    : joinedFlags(argv);
  return words.flatMap((word) => {
    const [, name, value = 'true'] = /^--?([\w.[\]-]+)(?:=(.*))?$/s.exec(word) ?? [];
    // Traefik 1 defines an entry point in one flag: `--entrypoints='Name:https Address::443 TLS'`.
    const entryPoint = /^entrypoints$/i.test(name ?? '') && /\bname:(\S+)/i.exec(value)?.[1];
    const parts = entryPoint ? value.split(/\s+/).map((part) => part.split(/:(.*)/s)) : [[name, value]];
    return parts.flatMap(([key, one = 'true']) =>
      key ? [[entryPoint ? `${name}.${entryPoint}.${key}` : key, one] as const] : [],
    );
  });
}

const variableSettings = ({ env }: Process): Setting[] =>
  [...env]
    .filter(([name]) => name.startsWith('TRAEFIK_'))
    .map(([name, value]) => [name.slice(8).toLowerCase().replaceAll('_', '.'), value]);

/** Returns true if Traefik has a static configuration file that the simulation can't read. */
export const hasUnreadFile = ({ file, isRead }: Setup): boolean => file !== undefined && !isRead;

/** Infers Traefik's version from its settings and the image tag. Returns undefined if neither reveals it. */
function versionOf(options: Options, image: string): number | undefined {
  const [major = 0, minor = 0] = releaseOf(image).version.split('.').map(Number);
  const tagged = /(?:^|\/)traefik(?::v?\d|:latest|@|$)/.test(image) ? major * 100 + minor : 0;
  if (hasTraefikOption(options, 'docker')) return 107;
  if (hasTraefikOption(options, 'providers.swarm')) return major === 3 ? 300 + minor : 304;
  if (options.has('providers.docker.swarmmode')) return major === 2 ? 200 + minor : 211;
  return tagged >= (hasTraefikOption(options, 'providers') ? 200 : 100) ? tagged : undefined;
}

/**
 * Returns the entry point of one of Traefik's built-in pages, or undefined if Traefik creates no router for the page.
 */
function placeOf(options: Options, page: 'api' | 'metrics.prometheus' | 'ping'): string | undefined {
  if (page === 'api') return isTraefikOptionOn(options, 'api.insecure') ? 'traefik' : undefined;
  return hasTraefikOption(options, page) && !isTraefikOptionOn(options, `${page}.manualrouting`)
    ? (options.get(`${page}.entrypoint`) ?? 'traefik')
    : undefined;
}

export function setupOf(process: Process, image: string): Setup {
  const flags = flagSettings(process);
  const file = settingsPath(process, flags.findLast(([name]) => /^configfile$/i.test(name))?.[1]);
  const inFile = settingsFile(process, file);
  const sources = [inFile ?? [], flags, variableSettings(process)];
  // Traefik 1 merges its sources. Later versions read only the first one that has any settings.
  const isFirst = sources.flat().some(([name]) => /^docker(?:$|\.)/i.test(name));
  const written = isFirst ? sources.flat() : (sources.find(({ length }) => length > 0) ?? []);
  const options = new Map(written.map(([name, value]) => [name.toLowerCase(), value]));
  const version = versionOf(options, image);
  const isKnown = hasTraefikOption(options, 'providers') && version !== 107;
  const entryPoints = new Map<string, number>();
  for (const [name, value] of written) {
    const [, entryPoint] = /^entrypoints\.([^.]+)\.address$/i.exec(name) ?? [];
    if (entryPoint) entryPoints.set(isKnown ? entryPoint : entryPoint.toLowerCase(), Number(/:(\d+)/.exec(value)?.[1]));
  }
  if ([...entryPoints.keys()].every((name) => name === 'traefik')) entryPoints.set('http', 80);
  const isNeeded =
    !isKnown ||
    isTraefikOptionOn(options, 'providers.rest.insecure') ||
    (['api', 'metrics.prometheus', 'ping'] as const).some((page) => placeOf(options, page) === 'traefik');
  if (isNeeded && !entryPoints.has('traefik')) entryPoints.set('traefik', 8_080);
  const isOld = (version ?? 0) < 300 || options.get('core.defaultrulesyntax') === 'v2';
  const syntax = (version ?? 0) < 200 ? undefined : isOld ? 'v2' : 'v3';
  return { image, options, file, isRead: inFile !== undefined, isKnown, version: version ?? 211, syntax, entryPoints };
}

/** Returns Traefik's internal routers and middlewares, as labels. */
export function ownLabels({ options, entryPoints, version }: Setup): Record<string, string> {
  const labels: Record<string, string> = {};
  const set = (owner: string, fields: Readonly<Record<string, string | undefined>>) => {
    for (const [key, value] of Object.entries(fields)) if (value) labels[`traefik.http.${owner}.${key}`] = value;
  };
  const route = (name: string, entrypoints: string | undefined, path: string, more = {}) => {
    const priority = String(2 ** 53 - (path === '/' ? 2 : 1));
    if (entrypoints)
      set(`routers.${name}`, {
        entrypoints,
        rule: `PathPrefix(\`${path}\`)`,
        service: `${name}@internal`,
        priority,
        ...more,
      });
  };
  if (version < 200) return labels;
  route('api', placeOf(options, 'api'), '/api');
  route('ping', placeOf(options, 'ping'), '/ping');
  route('prometheus', placeOf(options, 'metrics.prometheus'), '/metrics');
  const challenged = [...options].flatMap(([key, value]) => (key.endsWith('.httpchallenge.entrypoint') ? value : []));
  route('acme-http', [...new Set(challenged)].join(), '/.well-known/acme-challenge/');
  if (placeOf(options, 'api') && options.get('api.dashboard') !== 'false') {
    route('dashboard', 'traefik', '/', { middlewares: 'dashboard_redirect,dashboard_stripprefix' });
    const regex = String.raw`^(http:\/\/(\[[\w:.]+\]|[\w\._-]+)(:\d+)?)\/$`;
    set('middlewares.dashboard_redirect.redirectregex', { regex, replacement: `\${1}/dashboard/`, permanent: 'true' });
    set('middlewares.dashboard_stripprefix.stripprefix', { prefixes: '/dashboard/,/dashboard' });
  }
  for (const entryPoint of entryPoints.keys()) {
    const own = (key: string) =>
      options.get(`entrypoints.${entryPoint.toLowerCase()}.http.redirections.entrypoint.${key}`);
    const to = own('to') ?? '';
    const port = entryPoints.get(to) ?? /^:(\d+)$/.exec(to)?.[1];
    if (port === undefined) continue;
    const name = normalizeTraefikName(`${entryPoint}-to-${to}`);
    route(name, entryPoint, '/', {
      ...{
        service: 'noop@internal',
        middlewares: `redirect-${name}`,
        ...(own('priority') && { priority: own('priority') }),
      },
      ...(version < 300 ? { rule: 'HostRegexp(`{host:.+}`)' } : { rule: 'HostRegexp(`^.+$`)', rulesyntax: 'v3' }),
    });
    const [scheme = 'https', permanent = 'true'] = [own('scheme'), own('permanent')];
    set(`middlewares.redirect-${name}.redirectscheme`, { scheme, port: String(port), permanent });
  }
  return labels;
}
