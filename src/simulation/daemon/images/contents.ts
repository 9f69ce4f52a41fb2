import type { Content } from '../../../formats/lazy-bytes';
import { daemons, folderOf, toolsOf } from '../../unix';
import type { FileSystemLayers } from '../../unix/files/file-system';
import { FileSystem } from '../../unix/files/file-system';
import type { ImageDefinition } from './definition';
import { programFile, programInstallFolder, systemFiles, systemLinks } from './system-files';

/** Returns true for a program that every image with this base has and that isn't a daemon. */
export function isBaseTool(name: string, { base }: ImageDefinition): boolean {
  return base !== 'scratch' && !daemons.has(name) && toolsOf(base).includes(name);
}

/** Adds an image's own accounts to /etc/passwd and /etc/group. */
function withAccounts(
  files: Readonly<Record<string, Content>>,
  accounts: Readonly<Record<string, string>>,
): Readonly<Record<string, Content>> {
  let [users, known] = [String(files['/etc/passwd'] ?? ''), String(files['/etc/group'] ?? '')];
  for (const [name, numbers] of Object.entries(accounts)) {
    const [user, group = user, home = `/home/${name}`] = numbers.split(':');
    if (!hasName(users, name)) users += `${name}:x:${user}:${group}::${home}:/bin/sh\n`;
    if (!hasName(known, name) && group === user) known += `${name}:x:${group}:\n`;
  }
  return { ...files, '/etc/passwd': users, '/etc/group': known };
}

const hasName = (lines: string, name: string): boolean => `\n${lines}`.includes(`\n${name}:`);

interface Contents {
  readonly tools: ReadonlySet<string>;
  readonly files: ReadonlyMap<string, Content>;
  readonly links: ReadonlyMap<string, string> | undefined;
  /** The exposed ports, in the format of a container's configuration. */
  readonly exposedPorts: Readonly<Record<string, Readonly<Record<string, never>>>> | undefined;
}

/** Programs that the packages of all systems install at the same path. */
const packagedTools = ['bash', 'curl', 'git', 'wget'];

/**
 * Yields the paths of an image's programs. Programs with an unknown path get no file, so they don't conflict with a
 * build's links.
 */
function* programPaths(tools: ReadonlySet<string>, definition: ImageDefinition): Iterable<string> {
  const { base } = definition;
  if (base === 'scratch') return;
  for (const name of [...toolsOf(base), ...packagedTools].filter((tool) => tools.has(tool))) {
    yield `${folderOf(name, base)}/${name}`;
    if (base === 'debian') yield `/bin/${name}`;
  }
  for (const name of definition.tools ?? [])
    if (programInstallFolder(name, definition)) yield programPathInImage(name, definition);
}

/** Returns the programs of an image's base system. Other distributions get Debian's, without its package manager. */
function systemTools({ base, files }: ImageDefinition): readonly string[] {
  if (base === 'scratch') return [];
  const isOther = /^ID(?:_LIKE)?=.*(?:arch|clear-linux|fedora|gentoo|photon|suse)/m.test(
    String(files?.['/etc/os-release'] ?? ''),
  );
  return toolsOf(base).filter((name) => !isOther || !/^(?:apt|dpkg)\b/.test(name));
}

const known = new WeakMap<ImageDefinition, Contents>();

/** Returns an image's programs and files, cached for all of its containers. */
export function imageContents(definition: ImageDefinition): Contents {
  let contents = known.get(definition);
  if (!contents) {
    // Assume that a catalogue image contains the program that its command starts. Don't assume this for an image built
    // in the simulation: its programs are known, and its command may be one of its scripts.
    const own = definition.servers ? [] : [...(definition.entrypoint ?? []), ...(definition.command ?? [])].slice(0, 1);
    // The image's command must exist if its entrypoint script runs it.
    if (!definition.servers && definition.entrypointRunsArguments && !definition.subcommands)
      own.push(...(definition.command ?? []).slice(0, 1));
    const tools = new Set([...systemTools(definition), ...(definition.tools ?? [])]);
    for (const command of own) tools.add(command.slice(command.lastIndexOf('/') + 1));
    const base = systemFiles(definition.base);
    const system = definition.accounts ? withAccounts(base, definition.accounts) : base;
    const isWhole = definition.base === 'alpine' || definition.base === 'debian';
    const files = new Map<string, Content>(Object.entries(system));
    for (const path of programPaths(tools, definition)) files.set(path, programFile);
    for (const path of definition.removed ?? []) files.delete(path);
    for (const [path, content] of Object.entries(definition.files ?? {}))
      files.set(isWhole ? path.replace(/^\/var\/run\//, '/run/') : path, content);
    const { workingDir = '/' } = definition;
    if (workingDir !== '/' && !files.has(workingDir)) files.set(`${workingDir.replace(/\/$/, '')}/`, '');
    const ports = definition.exposedPorts;
    const links = definition.links && new Map([...(isWhole ? systemLinks : []), ...Object.entries(definition.links)]);
    contents = {
      tools,
      files,
      links: links ?? (isWhole ? systemLinks : undefined),
      exposedPorts: ports && Object.fromEntries(ports.map((port) => [port, {}])),
    };
    known.set(definition, contents);
  }
  return contents;
}

/** Returns an image's contents as the base layers of a file system. */
export function imageFileLayers(definition: ImageDefinition): Pick<FileSystemLayers, 'base' | 'facts' | 'links'> {
  const { files, links } = imageContents(definition);
  return { base: files, facts: definition.facts, links };
}

export function resolveImagePath(definition: ImageDefinition, path: string): string {
  const { links } = imageContents(definition);
  return links ? new FileSystem({ links }).resolve(path) : path;
}

/** Returns the path of a program in an image. */
export function programPathInImage(name: string, definition: ImageDefinition): string {
  return `${programInstallFolder(name, definition) ?? folderOf(name, definition.base)}/${name}`;
}
