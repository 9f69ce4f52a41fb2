// Lists the things that a copy has invented for a service, because the real ones can't be read.
import type { ContainerSpec, LabFiles } from '../../../api';
import { say } from '../../../formats/message';
import { isAtOrBelow } from '../../../formats/paths';
import { universalPath } from '../../../stack/change/fields';
import { toAbsolutePath } from '../../../stack/compose/paths';
import { variablesIn } from '../../../stack/compose/template';
import { scopedName, shortName } from '../../../stack/convert/namespace';
import type { YamlValue } from '../../../stack/yaml/values';
import { isList, isMap } from '../../../stack/yaml/values';
import type { Invention } from '../../copy/blame/invention';
import { mountedFiles, textOfLabFile } from '../../copy/mounted-files';
import type { ChangeContext } from '../context';

export const inventionsOf = (service: string, container: ContainerSpec, context: ChangeContext): Invention[] => [
  ...standInFiles(container, context),
  ...assumedFolders(container, context),
  ...exampleValues(service, context),
];

function* standInFiles({ Secrets, Configs }: ContainerSpec, context: ChangeContext): Generator<Invention> {
  const { cluster, loaded, stack = '', examples } = context;
  const isInFiles = (kind: 'secrets' | 'configs', wanted: string) =>
    Object.entries(loaded?.config[kind] ?? {}).some(
      ([key, { file, external, name = scopedName(stack, key) }]) =>
        name === wanted && file && !external && !examples?.files.includes(file),
    );

  for (const { SecretName, File } of Secrets ?? []) {
    if (!File || isInFiles('secrets', SecretName)) continue;
    yield { kind: 'file', target: toAbsolutePath('/run/secrets', File.Name), what: say('secret {0}', SecretName) };
  }

  for (const { ConfigName, File } of Configs ?? []) {
    const isInSwarm = cluster?.configs?.some(({ Spec }) => Spec.Name === ConfigName && Spec.Data !== undefined);
    if (!File || isInSwarm || isInFiles('configs', ConfigName)) continue;
    yield { kind: 'file', target: toAbsolutePath('/', File.Name), what: say('config {0}', ConfigName) };
  }
}

/** A checkout without its key has the files of git-crypt in another form than the nodes. */
const isEncrypted = (file: LabFiles[string]): boolean => textOfLabFile(file).startsWith('\0GITCRYPT');

/** Yields the mounts that are empty or encrypted in the copy, although someone may have filled the real ones. */
function* assumedFolders({ Mounts }: ContainerSpec, { loaded, disk, cluster }: ChangeContext): Generator<Invention> {
  if (!Mounts?.length) return;
  const copied = loaded && mountedFiles(loaded.config, disk);
  const volumes = Object.entries(loaded?.config.volumes ?? {});
  const external = new Set(volumes.flatMap(([key, volume]) => (volume.external ? (volume.name ?? key) : [])));

  for (const { Type, Source, Target = '', VolumeOptions } of Mounts) {
    const files = Source && copied?.get(VolumeOptions?.DriverConfig?.Options?.device ?? Source);
    if (!Source || (files && !Object.values(files).some(isEncrypted))) continue;

    const mayBeFilled = cluster || external.has(Source) || VolumeOptions?.DriverConfig;
    const isOnNodes = Type === 'bind' && !isAtOrBelow(Source, loaded?.folder ?? '/');
    if (Type === 'bind' ? !universalPath.test(Source) : mayBeFilled)
      yield { kind: 'folder', target: toAbsolutePath('/', Target), isOnNodes, what: say('contents of {0}', Source) };
  }
}

const urlAddress = /:\/\/(?:[^@/]*@)?([\w.-]+(?::\d+)?)/;

function* exampleValues(name: string, { loaded, stack = '', examples, env }: ChangeContext): Generator<Invention> {
  if (!loaded || !examples) return;
  const service = shortName(stack, name);

  for (const file of loaded.config.services[service]?.env_file ?? []) {
    const path = toAbsolutePath(loaded.folder, file);
    if (!examples.files.includes(path)) continue;

    const what = say('contents of {0}', file);
    yield { kind: 'variables', what };

    // A failed connection names a host or a port, and not the whole URL.
    const values = Object.values(examples.samples?.get(path)?.values ?? {});
    const parts = values.flatMap((value) => urlAddress.exec(value)?.[1]?.split(':') ?? []);
    for (const value of [...values, ...parts]) yield { kind: 'value', path: ['env_file'], value, what };
  }

  const unknown = [...examples.variables, ...(examples.unset ?? [])];
  for (const { raw } of loaded.sources) {
    const written = isMap(raw) && isMap(raw.services) ? raw.services[service] : undefined;
    for (const { text, path } of textsIn(written ?? {}, [])) {
      // An entry of `environment` without a value takes it from the variable with its name.
      const used = [...variablesIn(text).map((use) => use.name), ...(path[0] === 'environment' ? [text] : [])];
      for (const variable of used.filter((candidate) => unknown.includes(candidate)))
        yield { kind: 'value', path, value: env?.[variable] ?? '', what: say('value of {0}', variable) };
    }
  }
}

/** Lists the texts in a part of a file. A key without a value counts as a text. */
function textsIn(value: YamlValue, path: readonly string[]): { text: string; path: readonly string[] }[] {
  if (isList(value)) return value.flatMap((item) => textsIn(item, path));
  if (isMap(value)) return Object.entries(value).flatMap(([key, item]) => textsIn(item ?? key, [...path, key]));
  return typeof value === 'string' ? [{ text: value, path }] : [];
}
