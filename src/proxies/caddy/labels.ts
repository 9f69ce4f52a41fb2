// The Caddyfiles that caddy-docker-proxy collects from its base file, the swarm's configs and labels.
import { inFile, inLabel } from '../../formats/place';
import { settingList } from '../../formats/proxies/known-settings';
import type { Labelled, Neighbours } from '../../simulation/daemon/containers/network/neighbours';
import { fromBase64 } from '../../simulation/runtime/base64';
import type { Process } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { optionValue } from '../../simulation/unix/option-value';
import type { Caddyfile } from './caddyfile';

const siteLabel = /^caddy(?:_\d+)?$/;
const upstreamsCall = /\{\{\s*upstreams(?:\s+(https?|h2c))?(?:\s+(\d+))?\s*\}\}/g;
const orderMarks = /^\d+_|_\d+$/g;
const ownSetting = /^(?:CADDY_(?:DOCKER|CONTROLLER)_|DOCKER_HOST|--)/;

const isListed = settingList(`
  CADDY_DOCKER_{CADDYFILE_PATH,POLLING_INTERVAL,PROXY_SERVICE_TASKS,EVENT_THROTTLE_INTERVAL} CADDY_DOCKER_MODE=standalone
  CADDY_DOCKER_LABEL_PREFIX=caddy --{caddyfile-path,polling-interval,proxy-service-tasks,ingress-networks}`);

export const readsLabels = ({ argv }: Process): boolean => argv.includes('docker-proxy');

/** Returns true if Caddy reaches a manager's API through another service, or is configured by a controller that does. */
const isRemote = ({ env }: Process): boolean => env.has('DOCKER_HOST') || env.get('CADDY_DOCKER_MODE') === 'server';

const orderOf = (key: string): number => Number(/^(\d+)_/.exec(key)?.[1] ?? Number.MAX_SAFE_INTEGER);

/** Builds a Caddyfile for each site in labels such as `caddy=HOST` and `caddy.reverse_proxy={{upstreams 80}}`. */
function caddyfilesOf({ name, labels, port }: Labelled, owner: string | undefined): Caddyfile[] {
  const keys = Object.keys(labels);
  // A label such as `caddy.handle.respond` implies the labels above it.
  const partsAfter = (prefix: string) => [
    ...new Set(keys.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length).replace(/\..*/, ''))),
  ];
  const upstream = (_: string, scheme = 'http', given?: string) =>
    `${scheme}://${name}:${given ?? (scheme === 'https' ? 443 : (port ?? 80))}`;

  const textOf = (label: string): string => {
    const lines = partsAfter(`${label}.`)
      .sort((a, b) => orderOf(a) - orderOf(b))
      .map((part) => `${part.replace(orderMarks, '')} ${textOf(`${label}.${part}`)}`);
    return `${(labels[label] ?? '').replace(upstreamsCall, upstream)} {\n${lines.join('')}}\n`;
  };
  return partsAfter('')
    .filter((label) => siteLabel.test(label))
    .map((label) => ({ text: textOf(label), declaredIn: inLabel(label), owner }));
}

const baseFileOf = ({ argv, env }: Process) =>
  optionValue(argv, '--caddyfile-path') ?? env.get('CADDY_DOCKER_CADDYFILE_PATH');

/** Returns all Caddyfiles. With `seesAll`, they include the labels of services that this Caddy can't list. */
export function collectedCaddyfiles(process: Process, neighbours: Neighbours, seesAll = false): Caddyfile[] {
  const asked = seesAll || isRemote(process) ? 'a manager' : 'here';
  const base = baseFileOf(process);
  const configs = [...(neighbours.swarm(asked)?.all('config') ?? [])].filter(
    ({ Spec }) => Spec.Labels?.caddy !== undefined,
  );

  return [
    {
      text: (base && process.fs.read(normalizePath(base, process.cwd))) || '',
      declaredIn: base ? inFile(base) : undefined,
    },
    ...configs.map(({ Spec }) => ({
      text: new TextDecoder().decode(fromBase64(Spec.Data ?? '')),
      declaredIn: { kind: 'config', name: Spec.Name } as const,
    })),
    { text: ':80 {\n}\n' },
    ...neighbours.services(asked).flatMap((service) => caddyfilesOf(service, service.name)),
    ...neighbours.containers().flatMap((container) => caddyfilesOf(container, undefined)),
  ];
}

/** Returns true if Caddy certainly can't list the swarm's services. */
export function lacksSwarmAccess(process: Process, neighbours: Neighbours): boolean {
  if (unknownLabelSettings(process).length > 0) return false;
  return !neighbours.swarm('here') || !process.machine?.mounts.some(({ type }) => type === 'bind');
}

/** Returns the variables and flags of caddy-docker-proxy that aren't imitated. */
export function unknownLabelSettings({ argv, env }: Process): string[] {
  const flags = argv.map((word) => word.split('='));
  return [...env, ...flags].flatMap(([name = '', value]) =>
    ownSetting.test(name) && !isListed(name, value) ? name : [],
  );
}

/**
 * Returns true if Caddy is told to use networks on which it may not reach a service. The simulation uses any network
 * that both are on.
 */
export function hasOtherIngress(process: Process, neighbours: Neighbours, service: string): boolean {
  const named = optionValue(process.argv, '--ingress-networks') ?? process.env.get('CADDY_INGRESS_NETWORKS');
  const store = neighbours.swarm('a manager');
  const spec = store?.named('service', service)?.Spec;
  const wanted = spec?.Labels?.caddy_ingress_network ?? named;
  if (!wanted) return false;

  const used = (spec?.TaskTemplate.Networks ?? [])
    .flatMap(({ Target = '' }) => store?.get('network', Target) ?? [])
    .filter(({ Spec }) => wanted.split(',').includes(Spec.Name));
  const own = new Set(process.sandbox?.endpoints.map(({ networkID }) => networkID));
  return used.length === 0 || used.some(({ ID }) => !own.has(ID));
}
