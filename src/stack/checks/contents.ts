// Reads the files that a stack refers to.

import { traefikFileName } from '../../formats/proxies/traefik/file';
import { decodeUtf8File } from '../../formats/text';
import { imageFacts, likelySoftware } from '../../simulation/daemon/images/facts';
import { fromBase64, toBase64 } from '../../simulation/runtime/base64';
import type { LoadedStack } from '../compose/load';
import { toAbsolutePath } from '../compose/paths';
import type { ComposeService } from '../compose/types';
import { hasUnknownPart } from '../compose/unknown';
import type { Path } from '../yaml/values';
import { isTraefik } from './discovery/traefik';
import { serviceFacts } from './effective-service';
import type { StackView } from './stack-view';
import { findUnreadFiles } from './unread-files';

/** The base64 contents of the files that a stack refers to, by absolute path. Null means that the file is missing. */
export type FileContents = ReadonlyMap<string, string | null>;

export interface ReferencedFile {
  /** The absolute path. */
  readonly file: string;
  /** The path as written in the stack file, if known. */
  readonly name: string | undefined;
  readonly path: Path;
}

export function listReferencedFiles({ config, folder }: Pick<LoadedStack, 'config' | 'folder'>): ReferencedFile[] {
  const found: ReferencedFile[] = [];
  for (const [service, { env_file: files = [] }] of Object.entries(config.services)) {
    for (const [index, name] of files.entries())
      found.push({ file: toAbsolutePath(folder, name), name, path: ['services', service, 'env_file', index] });
  }
  for (const section of ['secrets', 'configs'] as const) {
    for (const [name, { file, external, driver }] of Object.entries(config[section])) {
      // Skip a secret or config without a `file`: the loader sets its path to the stack's folder.
      if (file && file !== folder && !external && !driver)
        found.push({ file, name: undefined, path: [section, name, 'file'] });
    }
  }
  return found;
}

/** Returns the paths of the configuration files that a proxy mounts from the deploying machine. */
export function mountedSettings(service: ComposeService): string[] {
  const { image = '', volumes = [] } = service;
  const binds = volumes.filter(({ type }) => type === 'bind');
  if (binds.length === 0) return [];

  if (isTraefik(image))
    return traefikFiles(service).flatMap((file) =>
      binds.flatMap(({ source = '', target = '' }) => {
        const folder = target.replace(/\/$/, '');
        return `${file}/`.startsWith(`${folder}/`) ? source + file.slice(folder.length) : [];
      }),
    );
  const { role } = likelySoftware(imageFacts(image));
  if (role !== 'proxy' && role !== 'web-server') return [];
  return binds.flatMap(({ source = '' }) => (/\.(?:conf|cfg)$|Caddyfile$/.test(source) ? source : []));
}

/** Returns the single files that a Traefik mounts, and that its file provider may read. */
const boundTraefikFiles = ({ image, volumes = [] }: ComposeService): string[] =>
  volumes.flatMap(({ type, source = '', target = '' }) =>
    type === 'bind' && traefikFileName.test(target) && isTraefik(image) ? source : [],
  );

/** Returns the paths in its container at which Traefik looks for its static configuration. */
function traefikFiles({ command = [] }: ComposeService): string[] {
  const named = /--configfile[= ](\S+)/i.exec(command.join(' '))?.[1];
  if (named) return [toAbsolutePath('/', named)];
  return ['/etc/traefik/traefik', '/traefik'].flatMap((stem) => ['toml', 'yaml', 'yml'].map((end) => `${stem}.${end}`));
}

/** Reads a stack's env, secret, config and proxy configuration files. `read` rejects if a file is missing. */
export async function readContents(
  stack: Pick<LoadedStack, 'config' | 'folder'>,
  read: (file: string) => Promise<Uint8Array>,
): Promise<FileContents> {
  const files = [
    ...new Set([
      ...listReferencedFiles(stack).map(({ file }) => file),
      ...Object.values(stack.config.services).flatMap(mountedSettings),
      ...Object.values(stack.config.services).flatMap(boundTraefikFiles),
    ]),
  ];
  return new Map(
    await Promise.all(files.map(async (file) => [file, await read(file).then(toBase64, () => null)] as const)),
  );
}

/** Returns the path of a config in its container. Without a target, it lies in the root folder under its own name. */
export const configPath = ({ source = '', target }: { source?: string; target?: string }): string =>
  toAbsolutePath('/', target || source);

export const secretPath = ({ source = '', target }: { source?: string; target?: string }): string =>
  toAbsolutePath('/run/secrets', target || source);

/** Returns the text of the secret that a service gets at a path, with its key. The text is undefined if it wasn't read. */
export function readSecretAt(view: StackView, service: ComposeService, contents: FileContents, path: string) {
  const key = service.secrets?.find((use) => secretPath(use) === path)?.source;
  if (key === undefined) return undefined;

  const { file = '', external, template_driver } = view.config.secrets[key] ?? {};
  const data = external || template_driver ? undefined : contents.get(file);
  return { key, text: data ? decodeUtf8File(fromBase64(data)) : undefined };
}

/** Returns the paths in a service's containers that its program never reads. */
export function findUnreadConfigs(view: StackView, service: ComposeService, contents: FileContents) {
  const { configs = [], secrets = [], volumes = [], entrypoint = [], command = [], environment, healthcheck } = service;
  const settings = [...Object.values(environment ?? {}).map(String), ...(healthcheck?.test ?? [])];
  const targets = [...configs, ...volumes].map(({ target }) => target);
  if (configs.length === 0 || hasUnknownPart([entrypoint, command, targets])) return undefined;

  const read = (file = '') => {
    const data = contents.get(file);
    return typeof data === 'string' ? decodeUtf8File(fromBase64(data)) : undefined;
  };
  const files = [
    ...configs.map((use) => ({ path: configPath(use), text: read(view.config.configs[use.source ?? '']?.file) })),
    ...secrets.map((use) => ({ path: secretPath(use), text: undefined })),
    ...volumes.map(({ source, target = '' }) => ({ path: toAbsolutePath('/', target), text: read(source) })),
  ];
  return findUnreadFiles({ facts: serviceFacts(service), command: [...entrypoint, ...command], settings }, files);
}

/** Returns the text of the configs and mounted configuration files that a service may read, without comments. */
export const settingFiles = (view: StackView, service: ComposeService, contents: FileContents): string =>
  settingTexts(view, service, contents).join('\n');

/** Returns the same text for each file. */
export function settingTexts(view: StackView, service: ComposeService, contents: FileContents): string[] {
  const unread = findUnreadConfigs(view, service, contents)?.paths ?? [];
  const configs = (service.configs ?? [])
    .filter((use) => !unread.includes(configPath(use)))
    .map(({ source = '' }) => view.config.configs[source]?.file ?? '');
  return [...configs, ...mountedSettings(service)].map((file) =>
    decodeUtf8File(fromBase64(contents.get(file) ?? '')).replace(/#.*/g, ''),
  );
}
