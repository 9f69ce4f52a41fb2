import type { Profile } from '../../../api';
import type { ComposeService } from '../../compose/types';
import { say } from '../diagnostic';
import type { Report } from '../report';
import type { StackView } from '../stack-view';
import { placeOfVariable } from './environment';

type Version = readonly [major: number, minor: number, patch: number];

/**
 * Programs that always request a fixed Engine API version. `mended` lists, for each major version, the first release
 * without that bug.
 */
const clients: readonly {
  readonly image: RegExp;
  readonly api: string;
  readonly mended?: readonly Version[];
  /** True if the program may reach the engine through another service. */
  readonly byAgent?: true;
}[] = [
  {
    image: /(^|\/)traefik$/,
    api: '1.24',
    mended: [
      [2, 11, 31],
      [3, 6, 1],
    ],
  },
  { image: /(^|\/)portainer(-[ce]e)?$/, api: '1.37', mended: [[2, 19, 0]], byAgent: true },
  { image: /(^|\/)docker-flow-swarm-listener$/, api: '1.25' },
  { image: /(^|\/)containrrr\/watchtower$/, api: '1.25' },
];

const variables = ['DOCKER_API_VERSION', 'SWARMPIT_DOCKER_API'];

/** Reports services that request an Engine API version that the target engine has dropped. */
export function checkOldClients(view: StackView, report: Report, { name: engine, minApiVersion }: Profile): void {
  const isTooOld = (api: string) => /^v?\d+\.\d+$/.test(api) && numberOf(api) < numberOf(minApiVersion);
  for (const [name, service] of view.services) {
    const variable = variables.find((key) => service.environment?.[key]);
    const asked = variable && service.environment![variable]!;
    const api = asked ?? fixedVersion(service);
    if (api === undefined || !isTooOld(api)) continue;
    const path = variable ? placeOfVariable(view, name, variable) : ['services', name, 'image'];
    const message = say(
      'Docker {0} refuses requests from "{1}". The service uses version {2} of the Engine API, but the oldest supported version is {3}.',
      engine,
      name,
      api.replace(/^v/, ''),
      minApiVersion,
    );
    report.add(view, path, 'warning', 'old-client', message);
  }
}

/** Only the minor number is compared, because the API has a single major version. */
const numberOf = (api: string): number => Number(api.split('.')[1]);

/** Returns the API version that a service's program requests, if the program can't use another. */
function fixedVersion({ image = '', volumes = [] }: ComposeService): string | undefined {
  const [, repository = '', tag = ''] = /^([^:@]*(?::\d+\/[^:@]*)?)(?::([^/@]*))?/.exec(image) ?? [];
  const client = clients.find((candidate) => candidate.image.test(repository));
  const asks = client?.byAgent || volumes.some(({ source = '' }) => source.endsWith('/docker.sock'));
  if (!client || !asks) return undefined;
  if (!client.mended) return client.api;
  const numbers = /^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?/.exec(tag)?.slice(1);
  const major = Number(numbers?.[0]);
  // A tag without numbers, or of a later major version, is assumed not to have the bug.
  const mended = client.mended.find((version) => version[0] >= major);
  return mended && isBefore(numbers!, mended) ? client.api : undefined;
}

/** Returns true if a tag is older than a version. A part that the tag omits counts as the newest. */
function isBefore(tag: readonly (string | undefined)[], version: Version): boolean {
  for (const [index, wanted] of version.entries()) {
    const part = tag[index] === undefined ? Number.POSITIVE_INFINITY : Number(tag[index]);
    if (part !== wanted) return part < wanted;
  }
  return false;
}
