// Docker can't change the contents of a secret or a config, so `deploy` gives edited contents the next version's name.
import { scryptAsync } from '@noble/hashes/scrypt.js';
import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';
import type { ServiceSpec } from '../../api';
import { toBase64 } from '../../simulation/runtime/base64';
import type { ClusterView } from '../checks/cluster/cluster-view';
import type { LoadedStack } from '../compose/load';
import type { ComposeConfig } from '../compose/types';
import { scopedName } from '../convert/namespace';
import type { StackHost } from '../deploy/deploy';
import { fitsFingerprint } from '../snapshot/fingerprint';
import { readRecords } from './record';
import { servicesOfStack } from './state';

export type ContentKind = 'secrets' | 'configs';

const versionSuffix = /^(.*[-_.]v)(\d{1,9})$/;
/** The engine refuses a longer name. */
const maxNameLength = 64;

/** Returns the next version's name: `key_v2` after `key`, and `key.v3` after `key.v2`. */
export function nextVersionName(name: string, taken: readonly string[]): string {
  const [, start = `${name}_v`, number = '1'] = versionSuffix.exec(name) ?? [];
  const next = `${start}${Number(number) + 1}`;
  return taken.includes(next) ? nextVersionName(next, taken) : next;
}

/** True for an object's first name, and for each name that `nextVersionName` derives from it. */
export const isVersionOf = (name: string, declared: string): boolean =>
  name === declared || versionSuffix.exec(name)?.[1] === versionSuffix.exec(nextVersionName(declared, []))?.[1];

/** Each guess at a secret costs 32 MB of memory, and about a tenth of a second. */
const hashCost = { N: 2 ** 15, r: 8, p: 1, dkLen: 16, asyncTick: 8 };

const hashSecret = async (contents: Uint8Array, salt = bytesToHex(randomBytes(16))): Promise<string> =>
  `${salt}:${bytesToHex(await scryptAsync(contents, salt, hashCost))}`;

export const listMounted = ({ TaskTemplate: { ContainerSpec } }: ServiceSpec, kind: ContentKind): string[] =>
  (kind === 'secrets'
    ? ContainerSpec?.Secrets?.map(({ SecretName }) => SecretName)
    : ContainerSpec?.Configs?.map(({ ConfigName }) => ConfigName)) ?? [];

export interface StackOnSwarm {
  readonly stack: string;
  readonly loaded: LoadedStack;
  readonly read: StackHost['read'];
  readonly cluster: ClusterView;
  /** The secrets whose contents the engine has just refused as changed. */
  readonly refusedSecrets?: ReadonlySet<string> | undefined;
}

/** The object of the swarm that has, or gets, the contents of one file. */
export interface Version {
  readonly kind: ContentKind;
  /** Its key in the stack file, and the name that the file gives it. */
  readonly key: string;
  readonly declared: string;
  readonly name: string;
  /** The slow hash of a secret. */
  readonly hash?: string | undefined;
}

/** Chooses a version for each secret and config of the files. One whose file can't be read is left to the deployment. */
export async function chooseVersions(files: StackOnSwarm): Promise<Version[]> {
  const { stack, loaded, read } = files;
  const versions: Version[] = [];

  for (const kind of ['secrets', 'configs'] as const) {
    const objects = Object.entries(loaded.config[kind]);
    const reserved = objects.map(([key, { name = scopedName(stack, key) }]) => name);

    for (const [key, { file, external, driver, name: declared = scopedName(stack, key) }] of objects) {
      const contents = file && !external && !driver ? await read(file).catch(() => undefined) : undefined;
      if (!contents) continue;

      const version = await chooseVersion({ kind, key, declared }, contents, reserved, files);
      reserved.push(version.name);
      versions.push(version);
    }
  }
  return versions;
}

type Declared = Omit<Version, 'name'>;

async function chooseVersion(
  object: Declared,
  contents: Uint8Array,
  reserved: readonly string[],
  files: StackOnSwarm,
): Promise<Version> {
  const { kind, declared } = object;
  const { cluster, stack, refusedSecrets } = files;
  const family = listVersions(object, files);
  const hashes = kind === 'secrets' ? (readRecords(cluster.records ?? [], stack).at(-1)?.secrets ?? {}) : {};

  // All versions of a secret share a salt, so that one hash compares the file with each of them.
  const salt = family.flatMap((name) => hashes[name]?.split(':', 1) ?? [])[0];
  const hash = kind === 'secrets' ? await hashSecret(contents, salt) : undefined;
  const compare = (name: string) => {
    if (kind === 'configs') return compareConfig(name, contents, cluster);
    return refusedSecrets?.has(name) || contents.length === 0 ? false : hashes[name] && hashes[name] === hash;
  };

  // Of a secret that another tool has created, only the engine can tell whether it has these contents.
  const [current] = family;
  const isUnknown = current !== undefined && compare(current) === undefined;
  const kept = isUnknown ? current : family.find(compare);
  const recorded = listRecordedNames(kind, files);
  const isFirst = current === undefined && !recorded.includes(declared);
  if (kept !== undefined || isFirst) return { ...object, name: kept ?? declared, hash };

  const taken = [...reserved, ...recorded, ...(cluster[kind] ?? []).map(({ Spec }) => Spec.Name)];
  const newest = family.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1) ?? declared;
  const next = nextVersionName(newest, taken);
  return { ...object, name: next.length <= maxNameLength && isMountedInFiles(object, files) ? next : declared, hash };
}

/** A rollback finds its objects by their names, so such a name never gets other contents, even if its object is gone. */
const listRecordedNames = (kind: ContentKind, { cluster, stack }: StackOnSwarm): string[] =>
  readRecords(cluster.records ?? [], stack).flatMap(({ services }) =>
    services.flatMap((spec) => listMounted(spec, kind)),
  );

/** Returns the existing versions of an object, with the one that the stack mounts first. */
function listVersions({ kind, declared }: Declared, { cluster, stack }: StackOnSwarm): string[] {
  const mounted = new Set(servicesOfStack(cluster, stack).flatMap(({ Spec }) => listMounted(Spec, kind)));
  const created = cluster.records && (readRecords(cluster.records, stack).at(-1)?.created ?? []);
  // A snapshot has no records, so there the names decide.
  const isVersion = (name: string) =>
    created
      ? created.some((one) => one.kind === kind && one.name === name && one.versionOf === declared)
      : mounted.has(name) && isVersionOf(name, declared);

  return (cluster[kind] ?? [])
    .map(({ Spec }) => Spec.Name)
    .filter((name) => name === declared || isVersion(name))
    .sort((a, b) => Number(mounted.has(b)) - Number(mounted.has(a)));
}

/** Returns undefined if the swarm's view has neither the contents nor their fingerprint. */
function compareConfig(name: string, contents: Uint8Array, cluster: ClusterView): boolean | undefined {
  const fingerprint = cluster.fingerprints?.[name];
  if (fingerprint !== undefined) return fitsFingerprint(contents, fingerprint);

  const data = cluster.configs?.find(({ Spec }) => Spec.Name === name)?.Spec.Data;
  return data === undefined ? undefined : data === toBase64(contents);
}

/** A stack that only provides an object for others can't roll a new version out. */
const isMountedInFiles = ({ kind, key }: Declared, { loaded }: StackOnSwarm): boolean =>
  Object.values(loaded.config.services).some((service) => service[kind]?.some(({ source }) => source === key));

/** Gives the objects their versions' names. Their keys stay, and with those their paths in the containers. */
export function withVersions(loaded: LoadedStack, versions: readonly Version[]): LoadedStack {
  const later = versions.filter(({ name, declared }) => name !== declared);
  const rename = (kind: ContentKind): ComposeConfig[ContentKind] => {
    const names = new Map(later.filter((version) => version.kind === kind).map(({ key, name }) => [key, name]));
    const objects = Object.entries(loaded.config[kind]);
    return Object.fromEntries(
      objects.map(([key, one]) => [key, names.has(key) ? { ...one, name: names.get(key) } : one]),
    );
  };

  if (later.length === 0) return loaded;
  return { ...loaded, config: { ...loaded.config, secrets: rename('secrets'), configs: rename('configs') } };
}
