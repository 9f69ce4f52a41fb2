import { parseEnvFile } from '../../../formats/env-file';
import { traefikFileName } from '../../../formats/proxies/traefik/file';
import { decodeUtf8File } from '../../../formats/text';
import type { Report } from '../../../rules/check/report';
import { imageFacts, likelySoftware } from '../../../simulation/daemon/images/facts';
import { fromBase64, toBase64 } from '../../../simulation/runtime/base64';
import type { LoadedStack } from '../../compose/load';
import { toAbsolutePath } from '../../compose/paths';
import type { ComposeService } from '../../compose/types';
import type { Path } from '../../yaml/values';
import { say } from '../diagnostic';
import { isTraefik } from '../discovery/traefik';
import type { StackView } from '../stack-view';

/** The base64 contents of the files that a stack refers to, by absolute path. Null means that the file is missing. */
export type FileContents = ReadonlyMap<string, string | null>;

interface ReferencedFile {
  /** The absolute path. */
  readonly file: string;
  /** The path as written in the stack file, if known. */
  readonly name: string | undefined;
  readonly path: Path;
}

function filesOf({ config, folder }: Pick<LoadedStack, 'config' | 'folder'>): ReferencedFile[] {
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
      ...filesOf(stack).map(({ file }) => file),
      ...Object.values(stack.config.services).flatMap(mountedSettings),
      ...Object.values(stack.config.services).flatMap(boundTraefikFiles),
    ]),
  ];
  return new Map(
    await Promise.all(files.map(async (file) => [file, await read(file).then(toBase64, () => null)] as const)),
  );
}

const missingFiles = (names: readonly string[]) =>
  say('{0} files don’t exist here. Create them before you deploy the stack: {1}.', names.length, names.join(', '));

/** Reports missing, empty or invalid files that would stop a deployment. */
export function checkFiles(
  view: StackView,
  report: Report,
  contents: FileContents,
  gitIgnored?: ReadonlySet<string>,
): void {
  for (const referenced of filesOf(view.loaded)) {
    const data = contents.get(referenced.file);
    const isEnvironment = referenced.path[0] === 'services';
    // `env_file` may be a single string instead of a list.
    const path = view.has(referenced.path) ? referenced.path : referenced.path.slice(0, -1);
    const name = referenced.name ?? String(view.at(path) ?? referenced.file);
    if (data === null) {
      const message = say('The file "{0}" doesn’t exist here. Create it before you deploy the stack.', name);
      // A file that git ignores is meant to be absent from a checkout.
      const severity = gitIgnored?.has(referenced.file) ? 'note' : 'warning';
      report.add(view, path, severity, 'missing-file', message, { group: { key: '', name, sum: missingFiles } });
    } else if (data === '' && !isEnvironment) {
      const message = say('The file "{0}" is empty, and the engine refuses empty secrets and configs.', name);
      report.add(view, path, 'error', 'missing-file', message);
    } else if (data && isEnvironment) checkEnvFile(view, report, path, name, decodeUtf8File(fromBase64(data)));
  }
}

/** Reports an env file that the docker command refuses, or whose quotes would become part of the values. */
function checkEnvFile(view: StackView, report: Report, path: Path, file: string, text: string): void {
  let variables: ReturnType<typeof parseEnvFile>;
  try {
    variables = parseEnvFile(text, file);
  } catch (error) {
    report.add(view, path, 'error', 'bad-value', say('{0}', (error as Error).message));
    return;
  }
  const { environment = {} } = view.config.services[String(path[1])]!;
  const quoted = variables.filter(
    // Skip a quoted value that the service's own `environment` overrides.
    ([key, value]) => /^(["']).*\1$/.test(value ?? '') && value!.length > 1 && (environment[key] ?? value) === value,
  );
  if (quoted.length === 0) return;
  const names = quoted.slice(0, 3).map(([key]) => key);
  const message = say(
    'Quotes in the file "{0}" become a part of these values: {1}. Remove the quotes from that file.',
    file,
    [...names, ...(quoted.length > names.length ? ['…'] : [])].join(', '),
  );
  report.add(view, path, 'warning', 'kept-quotes', message);
}
