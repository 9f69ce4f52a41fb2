// Docker can't change the contents of a secret or a config, so `deploy` gives edited contents the next version's name.
import { isEqual } from 'es-toolkit/predicate';
import type { SecretSpec, ServiceSpec } from '../../api';
import type { Placeholder } from '../../formats/placeholder-contents';
import { findPlaceholderContents } from '../../formats/placeholder-contents';
import type { TextForm } from '../../formats/text-forms';
import { inTextForm, listOtherForms } from '../../formats/text-forms';
import { toBase64 } from '../../simulation/runtime/base64';
import type { ClusterView } from '../checks/cluster/cluster-view';
import type { LoadedStack } from '../compose/load';
import type { ComposeConfig } from '../compose/types';
import { scopedName } from '../convert/namespace';
import { convertSecret } from '../convert/objects';
import type { CompareSecret } from '../deploy/compare-secret';
import type { StackHost } from '../deploy/deploy';
import { baseName } from '../project/disk';
import { fitsFingerprint } from '../snapshot/fingerprint';
import { readRecords } from './record';
import { servicesOfStack } from './state';
import { isVersionOf, nextVersionName } from './version-names';

export type ContentKind = 'secrets' | 'configs';

/** The engine refuses a longer name. */
const maxNameLength = 64;

export const listMounted = ({ TaskTemplate: { ContainerSpec } }: ServiceSpec, kind: ContentKind): string[] =>
  (kind === 'secrets'
    ? ContainerSpec?.Secrets?.map(({ SecretName }) => SecretName)
    : ContainerSpec?.Configs?.map(({ ConfigName }) => ConfigName)) ?? [];

export interface StackOnSwarm {
  readonly stack: string;
  readonly loaded: LoadedStack;
  readonly read: StackHost['read'];
  readonly cluster: ClusterView;
  /** Without this, a secret that exists counts as unchanged. */
  readonly compareSecret?: CompareSecret | undefined;
}

/** The object of the swarm that has, or gets, the contents of one file. */
export interface Version {
  readonly kind: ContentKind;
  /** Its key in the stack file, and the name that the file gives it. */
  readonly key: string;
  readonly declared: string;
  readonly name: string;
  /** The base name of its file. A secret that a driver provides has none. */
  readonly file?: string | undefined;
  /** The version that runs now, if this one differs. It equals `name` if the object can't get another version. */
  readonly replaces?: string | undefined;
  /** True if the file's contents are the reason for that, and not a setting of the object. */
  readonly isEdited?: boolean;
  /** Set if the swarm has the file's text with other line ends, or with another byte-order mark. */
  readonly form?: TextForm | undefined;
  /** True if the contents couldn't be compared, so that they count as unchanged. */
  readonly isAssumed?: boolean;
  /** Set if the swarm would get these contents, although they look like no real ones. */
  readonly placeholder?: Placeholder | undefined;
}

/** Chooses a version for each secret and config of the files. One whose file can't be read is left to the deployment. */
export async function chooseVersions(files: StackOnSwarm): Promise<Version[]> {
  const { stack, loaded, read } = files;
  const versions: Version[] = [];

  for (const kind of ['secrets', 'configs'] as const) {
    const objects = Object.entries(loaded.config[kind]);
    const reserved = objects.map(([key, { name = scopedName(stack, key) }]) => name);

    for (const [key, object] of objects) {
      const { file, external, driver } = object;
      const contents = file && !external && !driver ? await read(file).catch(() => undefined) : undefined;
      if (external || !(contents || driver)) continue;

      const spec = convertSecret(stack, key, object);
      const declared = { kind, key, declared: spec.Name, file: contents && baseName(file ?? '') };
      const version = await chooseVersion(declared, { spec, contents }, reserved, files);
      reserved.push(version.name);
      versions.push(version);
    }
  }
  return versions;
}

type Declared = Pick<Version, 'kind' | 'key' | 'declared' | 'file'>;

interface Wanted {
  readonly spec: SecretSpec;
  readonly contents: Uint8Array | undefined;
}

async function chooseVersion(
  object: Declared,
  { spec, contents }: Wanted,
  reserved: readonly string[],
  files: StackOnSwarm,
): Promise<Version> {
  const { kind, declared } = object;
  const { cluster } = files;
  const family = listVersions(object, files);
  const [current, ...earlier] = family;
  const placeholder = contents && findPlaceholderContents(contents);
  const findNextName = () => chooseNextName(object, family, reserved, files);
  if (current === undefined) {
    const isFirst = !listRecordedNames(kind, files).includes(declared);
    return { ...object, name: isFirst ? declared : (findNextName() ?? declared), placeholder };
  }

  const match = contents ? await matchContents(kind, current, contents, files) : {};
  const hasSettings = (name: string) => hasSameSettings(kind, name, spec, cluster);
  if (match && hasSettings(current))
    return { ...object, ...match, name: current, ...(match.isAssumed && { placeholder }) };

  const changed = { ...object, replaces: current, isEdited: !match, placeholder };
  for (const name of earlier.filter(hasSettings))
    if (!contents || (await hasContents(kind, name, contents, files))) return { ...changed, name };

  return { ...changed, name: findNextName() ?? current };
}

/** Returns undefined if the object can't get another version. */
function chooseNextName(object: Declared, family: readonly string[], reserved: readonly string[], files: StackOnSwarm) {
  const { kind, declared } = object;
  const existing = (files.cluster[kind] ?? []).map(({ Spec }) => Spec.Name);
  const newest = family.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1) ?? declared;

  const next = nextVersionName(newest, [...reserved, ...listRecordedNames(kind, files), ...existing]);
  return next.length <= maxNameLength && isMountedInFiles(object, files) ? next : undefined;
}

/** Returns undefined if the object has another text. Other line ends and a byte-order mark are no edit. */
async function matchContents(kind: ContentKind, name: string, contents: Uint8Array, files: StackOnSwarm) {
  const isSame = await hasContents(kind, name, contents, files);
  if (isSame !== false) return { isAssumed: isSame === undefined } as Pick<Version, 'form' | 'isAssumed'>;

  for (const form of listOtherForms(contents))
    if (await hasContents(kind, name, inTextForm(contents, form), files)) return { form };
  return undefined;
}

/** Returns undefined if nothing can tell. */
async function hasContents(kind: ContentKind, name: string, contents: Uint8Array, files: StackOnSwarm) {
  if (kind === 'configs') return compareConfig(name, contents, files.cluster);
  if (contents.length === 0) return false;

  const secret = files.cluster.secrets?.find(({ Spec }) => Spec.Name === name);
  return secret && files.compareSecret?.(secret, contents);
}

/** An update changes only the labels, and the engine drops these settings without an error. A snapshot lacks them. */
function hasSameSettings(kind: ContentKind, name: string, wanted: SecretSpec, cluster: ClusterView): boolean {
  const stored: SecretSpec | undefined = cluster[kind]?.find(({ Spec }) => Spec.Name === name)?.Spec;
  const settingsOf = ({ Templating, Driver }: SecretSpec) => [
    Templating?.Name ?? '',
    Driver?.Name ?? '',
    { ...Driver?.Options },
  ];
  return !cluster.records || !stored || isEqual(settingsOf(stored), settingsOf(wanted));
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

/** Returns a reader that gives each file in the form of its version. The engine refuses any other bytes for it. */
export function readAsVersions(read: StackHost['read'], { config }: LoadedStack, versions: readonly Version[]) {
  const forms = new Map(versions.flatMap(({ kind, key, form }) => (form ? [[config[kind][key]?.file, form]] : [])));
  return async (path: string): Promise<Uint8Array> => {
    const form = forms.get(path);
    return form ? inTextForm(await read(path), form) : read(path);
  };
}
