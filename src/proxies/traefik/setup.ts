// Traefik's static configuration, which it reads at startup.

import type { TraefikEntry } from '../../formats/proxies/traefik/faults';
import { isSwitchedOff } from '../../formats/proxies/traefik/faults';
import type { RuleSyntax } from '../../formats/proxies/traefik/rules';
import { decodedInFile, traefikFlags, traefikVariables } from '../../formats/proxies/traefik/sources';
import type { TraefikVersion } from '../../formats/proxies/traefik/table';
import type { ProxyVersion } from '../../simulation/daemon/proxy-versions';
import { traefikTableVersion } from '../../simulation/daemon/proxy-versions';
import type { Process } from '../../simulation/unix';
import { mayHideSettings, settingsFile, settingsPath } from './files';
import type { Refusal } from './refusals';
import { refusalOf, removalNotice } from './refusals';
import { normalizeTraefikName } from './rule';
import type { Tag } from './version';
import { releaseOf } from './version';

/** Settings, keyed by lower-case name. */
export type Options = ReadonlyMap<string, string>;

/** Returns true if a setting or group with this name is present and isn't switched off. */
export const hasTraefikOption = (options: Options, name: string): boolean =>
  !isSwitchedOff(options.get(name)) && [...options.keys()].some((key) => key === name || key.startsWith(`${name}.`));

export const isTraefikOptionOn = (options: Options, name: string): boolean =>
  /^(?:1|t|true)$/i.test(options.get(name) ?? '');

/** Returns true if the Docker provider reads the labels of the containers on Traefik's node. */
export const readsContainers = (options: Options): boolean =>
  hasTraefikOption(options, 'providers.docker') && !isTraefikOptionOn(options, 'providers.docker.swarmmode');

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
  readonly tag: Tag;
  /** The version as a number: 211 means 2.11. */
  readonly version: number;
  readonly table: TraefikVersion;
  /** This version's verdict on the static settings. The error is complete. */
  readonly refusal: Refusal;
  /** The notice about a setting of version 2. Traefik 3 looks for those in the flags even if it has a file. */
  readonly removal: string | undefined;
  /** The rule syntax, or undefined if both are accepted. */
  readonly syntax: RuleSyntax | undefined;
  /** The port of each entry point, by name. */
  readonly entryPoints: ReadonlyMap<string, number>;
}

const flagOfFirst = /^\s*--docker\b/;

function flagSettings({ argv }: Process): readonly TraefikEntry[] {
  if (!argv.some((word) => flagOfFirst.test(word))) return traefikFlags(argv);

  // Traefik 1 ignores spaces before a flag. A backslash at the end of a line in a stack file leaves such spaces.
  return argv.flatMap((word) => traefikFlags([word.trimStart()]));
}

/** Traefik 1 defines an entry point in one flag: `--entrypoints='Name:https Address::443 TLS'`. */
function withEntryPointParts([name, value]: TraefikEntry): TraefikEntry[] {
  const entryPoint = /^entrypoints$/i.test(name) && /\bname:(\S+)/i.exec(value)?.[1];
  if (!entryPoint) return [[name, value]];

  return value.split(/\s+/).flatMap((part): TraefikEntry[] => {
    const [key, own = 'true'] = part.split(/:(.*)/s);
    return key ? [[`${name}.${entryPoint}.${key}`, own]] : [];
  });
}

const variablesOfFirst = ({ env }: Process): TraefikEntry[] =>
  [...env]
    .filter(([name]) => name.startsWith('TRAEFIK_'))
    .map(([name, value]) => [name.slice(8).toLowerCase().replaceAll('_', '.'), value]);

/** Returns the settings that Traefik 2 or 3 decodes: those of the first source that has any. */
function firstSource(
  process: Process,
  inFile: readonly TraefikEntry[] | undefined,
  flags: readonly TraefikEntry[],
  { release }: TraefikVersion,
): { readonly entries: readonly TraefikEntry[]; readonly errorStart: string } {
  if (inFile?.length) return { entries: decodedInFile('static', inFile, release), errorStart: '' };
  if (flags.length > 0) return { entries: flags, errorStart: 'failed to decode configuration from flags: ' };

  const errorStart = 'failed to decode configuration from environment variables: ';
  return { entries: traefikVariables([...process.env], release), errorStart };
}

/** Returns true if Traefik has a static configuration file that the simulation can't read. */
export const hasUnreadFile = ({ file, isRead }: Setup): boolean => file !== undefined && !isRead;

/** Infers Traefik's version from its settings and the image tag. Returns undefined if neither reveals it. */
function versionOf(options: Options, tag: Tag): number | undefined {
  const [major = 0, minor = 0] = releaseOf(tag).version.split('.').map(Number);
  const tagged = tag === undefined ? 0 : major * 100 + minor;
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

/** An unknown flag takes the next word as its value. Without one it ends Traefik, even beside a static file. */
function lastFlagError({ argv }: Process, flags: readonly TraefikEntry[], table: TraefikVersion): string | undefined {
  const last = flags.at(-1);
  const isBare = last !== undefined && argv.at(-1) === `--${last[0]}`;
  const isUnknown = isBare && refusalOf('static', [last], table).error?.startsWith('field not found');
  return isUnknown ? `flag needs an argument: -${last[0]}` : undefined;
}

export function setupOf(process: Process, image: string, proxyVersion: ProxyVersion): Setup {
  const tag = proxyVersion.version;
  const flags = flagSettings(process);
  const given = flags.findLast(([name]) => /^configfile$/i.test(name))?.[1];
  const file = settingsPath(process, given);
  const inFile = settingsFile(process, file);
  const table = traefikTableVersion(proxyVersion);
  const { entries, errorStart } = firstSource(process, inFile, flags, table);
  // Traefik 1 merges its sources.
  const merged = [...(inFile ?? []), ...flags.flatMap(withEntryPointParts), ...variablesOfFirst(process)];
  const hasOldEntryPoints = table.release === undefined && flags.some(([name]) => /^entrypoints$/i.test(name));
  const isFirst = hasOldEntryPoints || (!table.isInTable && merged.some(([name]) => /^docker(?:$|\.)/i.test(name)));
  const written = isFirst || releaseOf(tag).version.startsWith('1.') ? merged : entries;
  const options = new Map(written.map(([name, value]) => [name.toLowerCase(), value]));
  const version = versionOf(options, tag);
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

  const { explained: error, doubts } = refusalOf('static', entries, table);
  // A file that the simulation can't read would replace the flags and variables.
  const isSure = inFile !== undefined || (file === undefined && !mayHideSettings(process, given));
  return {
    image,
    tag,
    options,
    file,
    isRead: inFile !== undefined,
    isKnown,
    version: version ?? 211,
    table,
    refusal: { error: error && isSure ? errorStart + error : lastFlagError(process, flags, table), doubts },
    removal: removalNotice([...flags, ...entries], table),
    syntax,
    entryPoints,
  };
}

const listenAddress = /^(.*):(\d+)(\/udp)?/i;
const anyHost = /^(?:|0\.0\.0\.0|\[::\])$/;

/** Returns the error of an entry point that can't listen. Traefik's own entry point on port 8080 counts too. */
export function listenError({ options, entryPoints, isKnown }: Setup): string | undefined {
  const taken: { readonly host: string; readonly port: string; readonly isShared: boolean }[] = [];

  for (const [name, number] of isKnown ? entryPoints : []) {
    const setting = `entrypoints.${name.toLowerCase()}`;
    const address = options.get(`${setting}.address`) ?? `:${number}`;
    const failure = `error while building entryPoint ${name}: building listener: error opening listener: listen tcp`;
    if (/\d|^true$/.test(address) && !address.includes(':'))
      return `${failure}: address ${address}: missing port in address`;

    const [, host = '', digits = '0', protocol = ''] = listenAddress.exec(address) ?? [];
    const own = { host, port: digits + protocol, isShared: isTraefikOptionOn(options, `${setting}.reuseport`) };
    const overlaps = (other: typeof own) =>
      other.port === own.port &&
      !(other.isShared && own.isShared) &&
      (other.host === host || anyHost.test(host) || anyHost.test(other.host));
    if (digits !== '0' && taken.some(overlaps)) return `${failure} ${address}: bind: address already in use`;
    taken.push(own);
  }
  return undefined;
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
