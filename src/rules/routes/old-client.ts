import { minApiVersionOf } from '../../api/profile';
import { findNewestEngine } from '../../stack/checks/cluster/newest-engine';
import { serviceTexts } from '../../stack/checks/discovery/texts';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import type { ComposeService } from '../../stack/compose/types';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const oldClient: Cause = {
  code: 'old-client',
  level: 'harm',
  provenBy: 'server',
  errorTexts: [/client version \S+ is too old/i],
  mayExplainFailure: true,
  inFiles: checkOldClients,
  page: {
    title: 'The engine refuses this client’s API version',
    what: 'The process starts, but each of its requests fails with "client version is too old". For example, a proxy then has no routes, and a tool that updates services does nothing.',
    rule: 'Each client requests a version of the Engine API. Docker 28 accepts 1.24 and later. Docker 29.0 to 29.2 need at least 1.44, and later releases of Docker 29 need at least 1.40.',
    details: [
      'It is harm if you have named the engine’s version, or your swarm shows it. Otherwise it is a doubt, and a plan tries the routes as if the engine accepted the client.',
    ],
    fix: 'Use a newer version of the application, such as Traefik 2.11.31 or 3.6.1, Portainer 2.33.5 or 2.36.0, or CapRover 1.14.1, or remove the variable that sets the Docker API version. Until then, `"min-api-version": "1.24"` in the `daemon.json` of each node allows the old client to connect.',
    example: 'image: traefik:v3.6',
  },
};

type Version = readonly [major: number, minor: number, patch: number];

/** The API version that a program's releases before `before` always request. Without an API version, they negotiate. */
type Era = { readonly before?: Version; readonly api?: string };

/** Programs with a fixed Engine API version, each with its eras from the oldest on. Later releases are sound. */
const clients: readonly {
  readonly family: string;
  readonly eras: readonly Era[];
  /** True if the program may reach the engine through another service. */
  readonly byAgent?: true;
}[] = [
  {
    family: 'traefik',
    eras: [{ before: [2, 11, 31], api: '1.24' }, { before: [3, 0, 0] }, { before: [3, 6, 1], api: '1.24' }],
  },
  {
    family: 'portainer',
    eras: [
      { before: [2, 19, 0], api: '1.37' },
      { before: [2, 33, 5], api: '1.41' },
      { before: [2, 34, 0] },
      { before: [2, 36, 0], api: '1.41' },
    ],
    byAgent: true,
  },
  {
    family: 'caprover',
    eras: [
      { before: [1, 8, 0], api: '1.30' },
      { before: [1, 12, 0], api: '1.40' },
      { before: [1, 14, 1], api: '1.43' },
    ],
  },
  { family: 'docker-flow-swarm-listener', eras: [{ api: '1.25' }] },
  { family: 'watchtower', eras: [{ api: '1.25' }] },
];

const variables = ['DOCKER_API_VERSION', 'SWARMPIT_DOCKER_API'];

/**
 * Reports services that request an Engine API version that the target engine has dropped. A swarm's manager says which
 * versions it accepts, because its `daemon.json` can change them.
 */
function checkOldClients({ view, release, isEngineChosen, cluster }: FileFacts, report: Report): void {
  const manager = isEngineChosen ? undefined : cluster;
  const minApiVersion = manager?.minApiVersion ?? minApiVersionOf(release);
  const engine = (manager?.minApiVersion && manager.engine) || release;
  const isUncertain = !isEngineChosen && !findNewestEngine(cluster) && !cluster?.minApiVersion;
  const isTooOld = (api: string) => /^v?\d+\.\d+$/.test(api) && numberOf(api) < numberOf(minApiVersion);
  for (const [name, service] of view.services) {
    const variable = variables.find((key) => service.environment?.[key]);
    const asked = variable && service.environment![variable]!;
    const api = asked ?? fixedVersion(service);
    if (api === undefined || !isTooOld(api)) continue;

    const text = serviceTexts(view, name, 'environment').find(({ key }) => key === variable);
    const message = say(
      'Docker {0} refuses requests from "{1}". The service uses version {2} of the Engine API, but the oldest supported version is {3}.',
      engine,
      name,
      api.replace(/^v/, ''),
      minApiVersion,
    );
    const shown = isUncertain
      ? say('{0} Swarmscope doesn’t know your version of Docker, which --engine names.', [message])
      : message;
    report.add(text?.layer ?? view, text?.path ?? ['services', name, 'image'], isUncertain ? 'doubt' : 'harm', shown);
  }
}

/** Only the minor number is compared, because the API has a single major version. */
const numberOf = (api: string): number => Number(api.split('.')[1]);

/** Returns the API version that a service's program requests, if the program can't use another. */
function fixedVersion(service: ComposeService): string | undefined {
  const { volumes = [] } = service;
  const { family, version } = serviceFacts(service);
  const client = clients.find((candidate) => candidate.family === family?.value);
  const asks = client?.byAgent || volumes.some(({ source = '' }) => source.endsWith('/docker.sock'));
  if (!client || !asks) return undefined;

  // A tag without numbers is assumed to be the newest release.
  const numbers = version?.value.split('.') ?? [];
  return client.eras.find(({ before }) => !before || isBefore(numbers, before))?.api;
}

/** Returns true if a tag is older than a version. A part that the tag omits counts as the newest. */
function isBefore(tag: readonly (string | undefined)[], version: Version): boolean {
  for (const [index, wanted] of version.entries()) {
    const part = Number(tag[index] ?? Number.POSITIVE_INFINITY);
    if (part !== wanted) return part < wanted;
  }
  return false;
}
