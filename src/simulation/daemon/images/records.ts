// What an image says about itself: its configuration, from an engine, a registry or its Dockerfile.

import { isRecord } from '../../../formats/collections';
import { isAtOrBelow } from '../../../formats/paths';
import type { Reference } from '../../../formats/reference';
import { isImageReference, parseReference } from '../../../formats/reference';
import { readConfiguration, stringsInArray, tcpPortsIn } from './image-configuration';
import { tagsNameOtherPrograms } from './same-program';

/** What a Dockerfile says beyond the image's configuration. */
export interface DockerfileFacts {
  /** The Dockerfile's path, as messages show it. */
  readonly path: string;
  /** The line of the last instruction of each kind, such as `EXPOSE`. */
  readonly lines: Readonly<Record<string, number>>;
  /** The image on which the last stage is based. It is absent if it rests on a variable without a value. */
  readonly base?: string;
  /** True if the tag is a release that the repository doesn't build anew, so that the Dockerfile may be newer. */
  readonly isReleased?: boolean;
  /**
   * The copied files by their paths in the image, if the base is a known server. Only settings have their text. A
   * certificate or key is `assumedText`, and any other file is empty.
   */
  readonly files: Readonly<Record<string, string>>;
  /** The base's paths that a step removes. A path that ends in `*` stands for all that start so. */
  readonly removed: readonly string[];
  /** True if a step writes the server's settings in a way that can't be read without running it. */
  readonly hasUnreadSettings: boolean;
  /** The words of the steps that may have added a program of that name. */
  readonly added: readonly string[];
  /** True if no step can have installed `curl` or `wget` without naming it. */
  readonly addsNoDownloader?: boolean;
  /** True if nothing that ships the image names this build, so that another one may make it. */
  readonly isPresumed?: boolean;
  /** Set for the standalone server of Next.js. It listens at the address of `$HOSTNAME`, `surely` from version 14 on. */
  readonly bindsHostName?: 'surely' | 'probably' | undefined;
  /** `packages` bring programs with other names than their own, and a script or an archive may bring `anything`. */
  readonly alsoAdds?: 'packages' | 'anything' | undefined;
}

export interface ImageRecord {
  readonly name: string;
  readonly source: 'manager' | 'registry' | 'dockerfile';
  readonly digest?: string;
  /** The image's `Config`, as `docker image inspect` prints it. A Dockerfile's has only what its own lines set. */
  readonly config: object;
  /** The platforms for which a registry has the image, such as `linux/arm64/v8`. */
  readonly platforms?: readonly string[];
  readonly dockerfile?: DockerfileFacts;
}

/** A record of an image's repository. A hint is about another tag, or about an earlier image of the same tag. */
export interface MatchedRecord extends ImageRecord {
  readonly isHint: boolean;
}

const sources = ['manager', 'registry', 'dockerfile'] as const;

function readDockerfileFacts(stored: Readonly<Record<string, unknown>>) {
  const { path, lines, base, files, removed, hasUnreadSettings, added, alsoAdds, bindsHostName } = stored;
  const entriesOf = (value: unknown, type: string) =>
    Object.entries(isRecord(value) ? value : {}).filter(([, item]) => typeof item === type);

  return {
    path: String(path),
    lines: Object.fromEntries(entriesOf(lines, 'number')),
    ...(typeof base === 'string' && isImageReference(base) && { base }),
    ...(stored.isReleased === true && { isReleased: true }),
    ...(stored.isPresumed === true && { isPresumed: true }),
    ...(stored.addsNoDownloader === true && { addsNoDownloader: true }),
    ...((bindsHostName === 'surely' || bindsHostName === 'probably') && { bindsHostName }),
    files: Object.fromEntries(entriesOf(files, 'string')),
    added: stringsInArray(added),
    removed: stringsInArray(removed),
    hasUnreadSettings: hasUnreadSettings === true,
    alsoAdds: alsoAdds === 'packages' || alsoAdds === 'anything' ? alsoAdds : undefined,
  } as DockerfileFacts;
}

/** Checks a stored record. Returns undefined unless it has an image's name and a known source. */
export function readImageRecord(value: unknown): ImageRecord | undefined {
  if (!isRecord(value)) return undefined;
  const { name, digest, config, platforms, dockerfile } = value;
  const source = sources.find((known) => known === value.source);
  if (typeof name !== 'string' || !isImageReference(name) || !source) return undefined;

  return {
    name,
    source,
    ...(typeof digest === 'string' && { digest }),
    config: isRecord(config) ? config : {},
    ...(Array.isArray(platforms) && { platforms: stringsInArray(platforms) }),
    ...(isRecord(dockerfile) && { dockerfile: readDockerfileFacts(dockerfile) }),
  };
}

/** Returns the facts of the Dockerfile that builds an image, and not another tag. */
export const findDockerfile = (records: readonly MatchedRecord[] = []): DockerfileFacts | undefined =>
  records.find(({ dockerfile, isHint }) => dockerfile && !isHint)?.dockerfile;

/** True if the repository shows that the deployed image is built from this very Dockerfile. */
export const isSurelyBuilt = ({ isReleased, isPresumed }: DockerfileFacts): boolean => !isReleased && !isPresumed;

/** True if a removed path of `DockerfileFacts` covers a file. */
export const isRemovedBy = (removed: string, file: string): boolean =>
  removed.endsWith('*') ? file.startsWith(removed.slice(0, -1)) : isAtOrBelow(file, removed);

function isAbout(record: ImageRecord, { tag, digest }: Reference): boolean {
  const own = parseReference(record.name);
  const ownDigest = record.digest ?? own.digest;
  if (digest !== undefined && ownDigest !== undefined) return digest === ownDigest;

  // A manager's image without a digest was built there, so it isn't the one that a registry's digest names.
  if (digest !== undefined && record.source === 'manager') return false;
  return tag !== undefined && tag === own.tag;
}

/** True if a Dockerfile sets a port, a folder, a user or a health check that a built image lacks. */
function disagrees(dockerfile: ImageRecord, built: ImageRecord): boolean {
  const listFacts = ({ config }: ImageRecord) => {
    const { exposedPorts = [], volumes = [], user, healthcheck } = readConfiguration(config);
    return [...tcpPortsIn(exposedPorts), ...volumes, user, healthcheck?.Test?.join(' ')].filter(Boolean);
  };

  const old = listFacts(built);
  return listFacts(dockerfile).some((fact) => !old.includes(fact));
}

/** Returns what the records of an image's repository say about that image, the strongest first. */
export function matchRecords(records: readonly ImageRecord[], reference: Reference): MatchedRecord[] {
  const strength = ({ isHint, source }: MatchedRecord) => Number(isHint) * sources.length + sources.indexOf(source);

  // A digest names one build for ever, but the repository builds a tag anew before it deploys.
  const next = records.find(
    (record) => record.dockerfile && !record.dockerfile.isReleased && isAbout(record, reference),
  );
  const isOutdated = (record: ImageRecord) =>
    next && !record.dockerfile && reference.digest === undefined && disagrees(next, record);

  return records
    .filter((record) => !isOutdated(record))
    .map((record) => ({ ...record, isHint: !isAbout(record, reference) }))
    .filter(
      ({ isHint, name }) =>
        !isHint || !tagsNameOtherPrograms(name, `${reference.repository}:${reference.tag ?? 'latest'}`),
    )
    .sort((a, b) => strength(a) - strength(b));
}
