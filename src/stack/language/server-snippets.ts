// biome-ignore-all lint/suspicious/noTemplateCurlyInString: snippets use this syntax for placeholders
// The snippets for the services that most stacks begin with. Each fits the services that the project already has.

import { traefikSettings } from '../../formats/proxies/traefik/table';
import { imageFacts } from '../../simulation/daemon/images/facts';
import type { FileContents } from '../checks/contents';
import { say } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { valueAt } from '../checks/stack-view';
import { hasUnknownPart } from '../compose/unknown';
import { pairsAt } from '../proxies/pairs';
import { traefikSetupsFor } from '../proxies/traefik-names';
import type { TraefikSetup } from '../proxies/traefik-setup';
import { settingOf } from '../proxies/traefik-setup';
import { scalar } from '../yaml/flow';
import { chooseRouterOptions } from './router-options';
import type { Declaration, FileNames, StackSnippet } from './snippet-fields';
import { externalObject, literal, unusedName, unusedNameField } from './snippet-fields';

export const behindTraefik = 'swarm-behind-traefik';

const under = ['services'];
const postgresImage = 'postgres:17';
const secretsFolder = '/run/secrets/';

/** `view` is the edited file, and `others` are the other stacks of its project. */
export function serverSnippets(
  names: FileNames,
  view: StackView,
  others: readonly StackView[],
  contents: FileContents,
): StackSnippet[] {
  const traefiks = traefikSetupsFor(view, others, contents).filter(({ isFirstVersion }) => !isFirstVersion);
  const hasOwnTraefik = traefiks.some(({ traefik }) => traefik.stack === view);

  const network = declareProxyNetwork(others);
  const way = wayTo(traefiks[0], names, view, others);

  return [
    ...(hasOwnTraefik ? [] : [traefikSnippet(names, network), httpsTraefikSnippet(names, network)]),
    routedSnippet(names, way, chooseRouterOptions(traefiks[0], [view, ...others])),
    postgresSnippet(names),
    redisSnippet(names),
    migrationSnippet(names, view),
  ];
}

const proxyNetwork = 'proxy';

/** Returns the declarations of the proxy's network in some stacks. */
const findProxyNetworks = (stacks: readonly StackView[]) =>
  stacks.flatMap((stack) =>
    Object.entries(stack.config.networks).flatMap(([key, own]) => (stack.networkName(key) === proxyNetwork ? own : [])),
  );

/** Exactly one stack must create the network. Its fixed name lets the others join it. */
function declareProxyNetwork(others: readonly StackView[]): Declaration {
  if (findProxyNetworks(others).some(({ external }) => !external)) return externalObject('networks', proxyNetwork);

  return { section: 'networks', name: proxyNetwork, settings: [`name: ${proxyNetwork}`] };
}

/** The list items that a variant of Traefik's snippet adds. */
type TraefikExtras = Partial<Record<'flags' | 'ports' | 'volumes', readonly string[]>> & {
  /** The label of the node that has its volume. */
  readonly nodeLabel?: string;
};

function httpsTraefikSnippet(names: FileNames, network: Declaration): StackSnippet {
  const volume = unusedName(names, 'volumes', 'certificates');
  const acme = '--certificatesResolvers.letsencrypt.acme';
  const { lines, declares = [] } = traefikSnippet(names, network, {
    flags: [
      '--entryPoints.web.http.redirections.entryPoint.to=websecure',
      '--entryPoints.websecure.address=:443',
      // Without this, a route that was written before Traefik had HTTPS wouldn't answer after the redirect.
      '--entryPoints.websecure.http.tls.certResolver=letsencrypt',
      `${acme}.email=\${4:you@example.com}`,
      `${acme}.storage=/certificates/acme.json`,
      `${acme}.tlsChallenge=true`,
    ],
    ports: ["'443:443'"],
    volumes: [`${volume}:/certificates`],
    nodeLabel: volume,
  });

  return {
    prefix: 'swarm-traefik-https',
    detail: say('Traefik with HTTPS and Let’s Encrypt, pinned to the manager that has its certificates'),
    under,
    lines,
    declares: [...declares, { section: 'volumes', name: volume, settings: [] }],
  };
}

function traefikSnippet(
  names: FileNames,
  network: Declaration,
  { flags, ports, volumes, nodeLabel }: TraefikExtras = {},
): StackSnippet {
  const items = (values: readonly string[] = []) => values.map((value) => `\t\t- ${value}`);
  const placement = nodeLabel
    ? [
        `# docker node update --label-add ${nodeLabel}=true MANAGER`,
        `constraints: [node.role == manager, node.labels.${nodeLabel} == true]`,
      ]
    : ['constraints: [node.role == manager]'];

  return {
    prefix: 'swarm-traefik',
    detail: say('Traefik, which routes requests to the services that have its labels'),
    under,
    lines: [
      `${unusedNameField(names, 'services', 'traefik')}:`,
      '\timage: ${2:traefik:v3.6}',
      '\tcommand:',
      '\t\t- --providers.swarm=true',
      '\t\t- --providers.swarm.exposedByDefault=false',
      '\t\t- --entryPoints.web.address=:80',
      ...items(flags),
      '\tports:',
      "\t\t- '${3:80}:80'",
      ...items(ports),
      '\tvolumes:',
      '\t\t- /var/run/docker.sock:/var/run/docker.sock:ro',
      ...items(volumes),
      `\tnetworks: [${proxyNetwork}]`,
      '\tdeploy:',
      '\t\tplacement:',
      ...placement.map((line) => `\t\t\t${line}`),
    ],
    declares: names('networks').includes(proxyNetwork) ? [] : [network],
  };
}

/** How a new service gets on Traefik's network. */
interface WayToTraefik {
  /** The network's key in the edited file. */
  readonly network: string;
  /** The label that names the network. It is absent if the network's name depends on the stack's name or a variable. */
  readonly label?: string;
  readonly declares: readonly Declaration[];
}

function wayTo(
  setup: TraefikSetup | undefined,
  names: FileNames,
  view: StackView,
  others: readonly StackView[],
): WayToTraefik {
  const stack = setup?.traefik.stack;
  const key = setup && stack ? networkOfRoutes(setup, stack) : proxyNetwork;
  const isInFile = stack ? stack === view : names('networks').includes(key);
  const name = isInFile ? view.networkName(key) : (stack?.networkName(key) ?? key);
  if (isInFile && (name === undefined || hasUnknownPart(name))) return { network: key, declares: [] };

  const realName = name === undefined || hasUnknownPart(name) ? key : name;
  const hasSwarmLabels = traefikSettings.labels.field('swarm')?.kindsIn(setup?.release).length;
  const label = `traefik.${hasSwarmLabels ? 'swarm' : 'docker'}.network=${realName}`;
  const declared = names('networks').find((own) => view.networkName(own) === realName);
  if (declared !== undefined) return { network: declared, label, declares: [] };

  // If the project has neither Traefik nor its network yet, nothing else would create an external one.
  const isFirst = !setup && findProxyNetworks(others).length === 0;
  if (isFirst && !isInFile) return { network: proxyNetwork, label, declares: [declareProxyNetwork(others)] };

  const network = unusedName(names, 'networks', realName);
  const settings = network === realName ? ['external: true'] : ['external: true', `name: ${realName}`];
  return { network, label, declares: [{ section: 'networks', name: network, settings }] };
}

/** Returns the network that Traefik's settings name, or else the one that other stacks are most likely to join. */
function networkOfRoutes({ traefik, settings }: TraefikSetup, stack: StackView): string {
  const keys = stack.networksOf(traefik.service);
  const chosen = settingOf(settings, 'providers.swarm.network') ?? settingOf(settings, 'providers.docker.network');
  const open = keys.filter((key) => !stack.config.networks[key]?.internal);

  return (
    keys.find((key) => chosen !== undefined && stack.networkName(key) === chosen) ??
    open.find((key) => stack.config.networks[key]?.name) ??
    open[0] ??
    keys[0] ??
    'default'
  );
}

function routedSnippet(
  names: FileNames,
  { network, label, declares }: WayToTraefik,
  options: readonly string[],
): StackSnippet {
  const name = unusedNameField(names, 'services', 'app');
  // Traefik picks any of a service's networks, unless a label names one.
  const networks = new Set(label ? [network, 'default'] : [network]);
  return {
    prefix: behindTraefik,
    detail: say('A service that Traefik serves under a host name'),
    under,
    lines: [
      `${name}:`,
      '\timage: ${2:traefik/whoami:v1.11}',
      `\tnetworks: [${literal([...networks].join(', '))}]`,
      '\t# An old task ignores this signal, and so serves until Traefik has noticed the new one.',
      '\tstop_signal: SIGCONT',
      '\tstop_grace_period: 20s',
      '\tdeploy:',
      '\t\treplicas: ${3:2}',
      '\t\tupdate_config: {order: start-first}',
      '\t\tlabels:',
      '\t\t\t- traefik.enable=true',
      ...(label ? [`\t\t\t- ${literal(label)}`] : []),
      `\t\t\t- traefik.http.routers.${name}.rule=Host(\`\${4:${unusedName(names, 'services', 'app')}.example.com}\`)`,
      ...options.map((option) => `\t\t\t- traefik.http.routers.${name}.${literal(option)}`),
      `\t\t\t- traefik.http.services.${name}.loadbalancer.server.port=\${5:80}`,
    ],
    declares,
  };
}

const missingSecret = (names: FileNames, secret: string): Declaration[] =>
  names('secrets').includes(secret) ? [] : [externalObject('secrets', secret)];

function postgresSnippet(names: FileNames): StackSnippet {
  const service = unusedName(names, 'services', 'db');
  const name = unusedNameField(names, 'services', 'db');
  const secret = `${service}_password`;
  const volume = unusedName(names, 'volumes', `${service}_data`);
  return {
    prefix: 'swarm-postgres',
    detail: say('PostgreSQL with its password in a secret, pinned to the node that has its volume'),
    under,
    lines: [
      `${name}:`,
      `\timage: \${2:${postgresImage}}`,
      '\tenvironment:',
      '\t\tPOSTGRES_USER: ${3:app}',
      `\t\tPOSTGRES_PASSWORD_FILE: ${secretsFolder}${secret}`,
      `\tsecrets: [${secret}]`,
      '\tvolumes:',
      `\t\t- ${volume}:/var/lib/postgresql/data`,
      '\thealthcheck:',
      '\t\ttest: [CMD, pg_isready, -h, 127.0.0.1, -U, ${3:app}]',
      '\t\tinterval: 10s',
      '\t\tstart_period: 60s',
      '\tdeploy:',
      '\t\tendpoint_mode: dnsrr',
      '\t\tplacement:',
      `\t\t\t# docker node update --label-add ${name}=true NODE`,
      `\t\t\tconstraints: [node.labels.${name} == true]`,
    ],
    declares: [{ section: 'volumes', name: volume, settings: [] }, ...missingSecret(names, secret)],
  };
}

function redisSnippet(names: FileNames): StackSnippet {
  return {
    prefix: 'swarm-redis',
    detail: say('Redis as a cache with a memory limit. It keeps no data on disk.'),
    under,
    lines: [
      `${unusedNameField(names, 'services', 'redis')}:`,
      '\timage: ${2:redis:8-alpine}',
      "\tcommand: redis-server --save '' --maxmemory ${3:192mb} --maxmemory-policy allkeys-lru",
      '\thealthcheck:',
      '\t\ttest: [CMD, redis-cli, ping]',
      '\t\tinterval: 10s',
      '\tdeploy:',
      '\t\treplicas: 1',
      '\t\tresources:',
      '\t\t\tlimits:',
      '\t\t\t\tmemory: ${4:256M}',
    ],
  };
}

/** Returns a service's variables as the file spells them, so that a `${USER}` in them stays. */
function writtenVariables(view: StackView, service: string): Map<string, string> {
  return new Map(
    pairsAt(view, ['services', service, 'environment']).map(({ key, path, keyOffset }) => {
      const written = String(valueAt(view.sourceOf(path).raw, path) ?? '');
      return [key, keyOffset === undefined ? written : written.slice(key.length + 1)];
    }),
  );
}

/** Returns how the job logs in: like the file's PostgreSQL, or else like that of the snippet. */
function loginOf(view: StackView) {
  const found = view.services.find(
    ([, { image, environment = {} }]) => imageFacts(image).family?.value === 'postgres' && !('PGHOST' in environment),
  );
  if (!found) return { variables: { PGHOST: 'db', PGUSER: 'app' }, secret: 'db_password', networks: ['default'] };

  const [name, service] = found;
  const written = writtenVariables(view, name);
  const file = written.get('POSTGRES_PASSWORD_FILE')?.replace(secretsFolder, '');
  const secret = service.secrets?.find(({ source, target = source }) => target?.replace(secretsFolder, '') === file);
  const variables = {
    PGHOST: name,
    PGUSER: written.get('POSTGRES_USER') || 'postgres',
    PGDATABASE: written.get('POSTGRES_DB'),
    PGPASSWORD: written.get('POSTGRES_PASSWORD'),
  };
  return { variables, secret: secret?.source, networks: view.networksOf(service) };
}

function migrationSnippet(names: FileNames, view: StackView): StackSnippet {
  const { variables, secret, networks } = loginOf(view);
  const password = secret ? literal(`PGPASSWORD=$$(cat ${secretsFolder}${secret}) `) : '';
  return {
    prefix: 'swarm-migration',
    detail: say('A job that migrates the database, and tries again until PostgreSQL is ready'),
    under,
    lines: [
      `${unusedNameField(names, 'services', 'migrate')}:`,
      `\timage: \${2:${postgresImage}}`,
      '\tcommand:',
      '\t\t- sh',
      '\t\t- -c',
      `\t\t- ${password}\${3:psql -c 'CREATE TABLE IF NOT EXISTS notes (id integer)'}`,
      '\tenvironment:',
      ...Object.entries(variables).flatMap(([key, value]) => (value ? `\t\t${key}: ${literal(scalar(value))}` : [])),
      ...(secret ? [`\tsecrets: [${literal(secret)}]`] : []),
      ...(networks.includes('default') ? [] : [`\tnetworks: [${literal(networks.join(', '))}]`]),
      '\tdeploy:',
      '\t\tmode: replicated-job',
      '\t\trestart_policy:',
      '\t\t\tcondition: on-failure',
      '\t\t\tdelay: 10s',
      '\t\t\tmax_attempts: 12',
    ],
    declares: secret ? missingSecret(names, secret) : [],
  };
}
