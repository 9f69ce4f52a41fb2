// Says whether a stack would be deployed differently, and what ran before.

import { isEqual } from 'es-toolkit/predicate';
import type { LabFiles } from '../../api';
import type { ImageRecord } from '../../simulation/daemon/images/records';
import { toBase64 } from '../../simulation/runtime/base64';
import type { Files } from '../../simulation/unix/files';
import { earlierSuffix } from '../../stack/change/shown-changes';
import { variablesIn } from '../../stack/compose/template';
import type { ComposeMount } from '../../stack/compose/types';
import { scopedName } from '../../stack/convert/namespace';
import { taggedImage } from '../../stack/deploy/image';
import type { YamlValue } from '../../stack/yaml/values';
import { isMap, withBigints } from '../../stack/yaml/values';
import type { CompletedStack } from '../analysis/analysis';
import type { MountedFiles } from '../copy/mounted-files';
import { mountedFiles } from '../copy/mounted-files';

const toText = (data: unknown): string => JSON.stringify(data, withBigints);

/** A comment in a Dockerfile moves its lines, but makes no other image. */
const describeImage = ({ name, config, dockerfile }: ImageRecord): string =>
  toText([name, config, { ...dockerfile, path: undefined, lines: undefined, isPresumed: undefined }]);

const readContents = (read: CompletedStack['read'], file: string) => read(file).then(toBase64, () => undefined);

/** Returns a text that is the same for two stacks if all their inputs are, apart from comments and layout. */
export async function describeInputs({ loaded, read, imageRecords = [] }: CompletedStack, mounts?: Files) {
  const { config, sources } = loaded;
  const files = [...Object.values(config.configs), ...Object.values(config.secrets)].flatMap(({ file }) => file ?? []);
  const contents = await Promise.all(files.map((file) => readContents(read, file)));

  // A file that can't be parsed has no other form than its text.
  const isUnparsed = loaded.problems.some(({ kind }) => kind === 'syntax');
  const written = sources.map(({ raw, document }) => (isUnparsed ? document.text : raw));
  const mounted = [...mountedFiles(config, mounts)];
  return toText([config, written, loaded.problems.length, contents, mounted, imageRecords.map(describeImage)]);
}

/** One copy runs both sides, so an image that is built differently under the same tag needs another tag in the base. */
export function retagRebuiltImages(before: CompletedStack, later: readonly ImageRecord[]): CompletedStack {
  const { loaded, imageRecords = [] } = before;
  const isRebuilt = (old: ImageRecord) =>
    later.some((record) => record.name === old.name && describeImage(record) !== describeImage(old));
  const rebuilt = new Set(imageRecords.filter(isRebuilt).map(({ name }) => taggedImage(name)));
  const retag = (image: string) =>
    rebuilt.has(taggedImage(image)) && !image.includes('@') ? taggedImage(image) + earlierSuffix : image;

  const services = Object.entries(loaded.config.services).map(
    ([key, service]) => [key, { ...service, image: service.image && retag(service.image) }] as const,
  );
  return {
    ...before,
    loaded: { ...loaded, config: { ...loaded.config, services: Object.fromEntries(services) } },
    imageRecords: imageRecords.map((record) => ({ ...record, name: retag(record.name) })),
  };
}

/**
 * A trial mounts the repository's copy in place of a path on the nodes. If only that copy has moved, nothing changes on
 * the nodes, so the base mounts it at its new place too. A copy that has also been edited leaves no data behind.
 */
export function followMovedCopies(
  before: CompletedStack,
  after: CompletedStack | undefined,
  disks: { readonly before: Files | undefined; readonly after: Files | undefined },
): CompletedStack {
  if (!before.unfitted || !after?.unfitted) return before;

  const { config } = before.loaded;
  const filesBefore = mountedFiles(config, disks.before);
  const filesAfter = mountedFiles(after.loaded.config, disks.after);
  const trackedMounts = [...(before.trackedMounts ?? [])];

  const follow = (service: string, mount: ComposeMount): ComposeMount => {
    const [old, written, moved] = [before.unfitted, after.unfitted, after.loaded.config].map((form) =>
      form?.services[service]?.volumes?.find(({ target }) => target === mount.target),
    );
    if (!moved || moved.source === mount.source || !isEqual(old, written)) return mount;
    if (isEqual(listContents(filesBefore, mount), listContents(filesAfter, moved))) return moved;

    trackedMounts.push(mount.source ?? '');
    return mount;
  };

  const services = Object.entries(config.services).map(
    ([key, service]) => [key, { ...service, volumes: service.volumes?.map((mount) => follow(key, mount)) }] as const,
  );
  const loaded = { ...before.loaded, config: { ...config, services: Object.fromEntries(services) } };
  return { ...before, loaded, trackedMounts };
}

/** Returns a mount's files by their paths inside it. */
function listContents(files: MountedFiles, { source = '' }: ComposeMount): LabFiles {
  return Object.fromEntries(
    Object.entries(files.get(source) ?? {}).map(([path, file]) => [path.slice(source.length), file]),
  );
}

/**
 * An unset variable in the name of an edited config or secret stands for its version, so the base gets another name. So
 * does an object whose file the base lacks by mistake, because Docker would refuse only our own example, and one that
 * `swarmscope deploy` gives its next version.
 */
export async function renameVersionedObjects(before: CompletedStack, after = before): Promise<CompletedStack> {
  const { config } = before.loaded;
  const renamed = { configs: { ...config.configs }, secrets: { ...config.secrets } };

  for (const section of ['configs', 'secrets'] as const) {
    for (const [key, object] of Object.entries(config[section])) {
      const later = after.loaded.config[section][key];
      if (!object.file || !later?.file || later.name !== object.name) continue;

      const isInvented = before.examples.files.includes(object.file) && !before.ignoredFiles.includes(object.file);
      const getsVersion = after.isOwnDeployment && isMounted(after, section, key);
      if (!isInvented && !getsVersion && !hasOpenName(after, section, key)) continue;

      const isEdited = (await readContents(before.read, object.file)) !== (await readContents(after.read, later.file));
      if (isEdited)
        renamed[section][key] = { ...object, name: (object.name ?? scopedName(before.stack, key)) + earlierSuffix };
    }
  }
  return { ...before, loaded: { ...before.loaded, config: { ...config, ...renamed } } };
}

/** `swarmscope deploy` gives no version to an object that a stack only provides for others. */
const isMounted = ({ loaded }: CompletedStack, section: 'configs' | 'secrets', key: string): boolean =>
  Object.values(loaded.config.services).some((service) => service[section]?.some(({ source }) => source === key));

function hasOpenName({ loaded, env, examples }: CompletedStack, section: 'configs' | 'secrets', key: string): boolean {
  return loaded.sources.some(({ document }) => {
    const written = [section, key, 'name'].reduce<YamlValue | undefined>(
      (value, part) => (isMap(value) ? value[part] : undefined),
      document.value,
    );
    const variables = typeof written === 'string' ? variablesIn(written) : [];
    return variables.some(({ name }) => env[name] === undefined || examples.variables.includes(name));
  });
}
