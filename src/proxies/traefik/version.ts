import { compareNatural } from '../../formats/natural';
import type { ImageDefinition } from '../../simulation/daemon/images/definition';
import type { Program } from '../../simulation/unix';

/** Traefik's releases, oldest first: version, codename and Go version. */
const releases = `1.7.34 maroilles 1.16, 2.0.7 montdor 1.13, 2.1.9 cantal 1.13, 2.2.11 chevrotin 1.14, 2.3.7 picodon 1.15, 2.4.14 livarot 1.16,
  2.5.7 brie 1.17, 2.6.7 rocamadour 1.17, 2.7.3 epoisses 1.17, 2.8.8 vacherin 1.19, 2.9.10 banon 1.20, 2.10.7 saintmarcelin 1.21,
  2.11.24 mimolette 1.23, 3.0.4 beaufort 1.22, 3.1.7 comte 1.23, 3.2.5 munster 1.23, 3.3.7 saintnectaire 1.23, 3.4.0 chaource 1.23,
  3.5.6 chabichou 1.24, 3.6.25 ramequin 1.26, 3.7.23 langres 1.27, 3.8.3 salers 1.27`;

/** The numbers of a Traefik's version, such as `3.6`. It is `latest` or undefined if they aren't known. */
export type Tag = string | undefined;

/** Returns the release for a tag. An unlisted release gets the codename of a build from source. */
export function releaseOf(given: Tag) {
  // In the image catalogue, `traefik:latest` is 3.4.
  const tag = (given ?? 'latest').replace(/^(?:3|latest)$/, '3.4');
  const all = releases.split(',').map((one) => one.trim().split(' '));
  const [newest = tag, codename = 'cheddar', go = '1.24'] =
    all.findLast(([version]) => version!.startsWith(`${tag.split('.', 2).join('.')}.`)) ?? [];
  return { version: tag.split('.').length === 3 ? tag : newest, codename, go };
}

/**
 * Returns the engine's error if it rejects API version 1.24, which Traefik uses before 2.11.31 and 3.6.1. A short tag
 * means its newest release.
 */
export function apiRefusal(tag: Tag, minApiVersion: string): string | undefined {
  const [major, minor = 99, patch = 99] = tag?.split('.') ?? [];
  const release = Number(major) * 10_000 + Number(minor) * 100 + Number(patch);
  return release < (major === '3' ? 30_601 : 21_131) && Number(minApiVersion.split('.')[1]) > 24
    ? `Error response from daemon: client version 1.24 is too old. Minimum supported API version is ${minApiVersion}, please upgrade your client to a newer version`
    : undefined;
}

export const isReleaseFrom = (first: string, tag: Tag): boolean => compareNatural(releaseOf(tag).version, first) >= 0;

/** Returns true from release 3.2.2 on, which skips a service that has both `traefik.docker.*` and `traefik.swarm.*`. */
export const refusesMixedLabels = (tag: Tag): boolean => isReleaseFrom('3.2.2', tag);

/** Returns the program for `traefik version`, or undefined for other commands. */
export function traefikVersion({ created }: ImageDefinition, tag: Tag, argv: readonly string[]): Program | undefined {
  if (!/(?:^|\/)traefik version$/.test(argv.join(' '))) return undefined;
  return ({ machine, stdout }) => {
    const { version, codename, go } = releaseOf(tag);
    stdout(
      `Version:      ${version}\nCodename:     ${codename}\nGo version:   go${go}\nBuilt:        ${created}\nOS/Arch:      linux/${machine?.architecture ?? 'amd64'}\n`,
    );
    return 0;
  };
}

const providerTypes: Readonly<Record<string, string>> = {
  docker: 'docker.Provider',
  file: 'file.Provider',
  swarm: 'docker.SwarmProvider',
};

/** Returns the startup messages of Traefik 2 or 3, as a template for the server's log. */
export function startLines(tag: Tag, providers: readonly string[], isJson: boolean): string {
  const { version } = releaseOf(tag);
  const time = '{{time %Y-%m-%dT%H:%M:%SZ}}';
  const isSecond = version.startsWith('2.');
  const line = (text: string): string => {
    if (isJson) return JSON.stringify({ level: 'info', [isSecond ? 'msg' : 'message']: text, time });
    return isSecond ? `time="${time}" level=info msg=${JSON.stringify(text)}` : `${time} INF ${text}`;
  };
  const types = ['traefik.Provider', ...providers.map((one) => providerTypes[one]), 'acme.ChallengeTLSALPN'];
  return [
    `Traefik version ${version} built on 2025-05-20T10:00:00Z`,
    '\nStats collection is disabled.\n',
    'Starting provider aggregator *aggregator.ProviderAggregator',
    ...types.map((type) => `Starting provider *${type}`),
  ]
    .map((text) => `${line(text)}\n`)
    .join('');
}
