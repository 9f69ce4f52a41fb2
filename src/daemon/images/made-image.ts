import type { Content } from '../../formats/far-bytes';
import { second } from '../../sim';
import type { StoredFiles } from '../../unix/files/file-system';
import { toolName } from '../../unix/table';
import { installedServers } from './catalogue/packages';
import { secondNames } from './catalogue/programs';
import { contentsOf, isBaseTool } from './contents';
import type { Behaviour, ImageDefinition } from './definition';
import { programFile, systemFiles } from './system-files';

/** What an image has and the simulation does not know: it runs until it is stopped, as most first processes do. */
export const assumedServer: Behaviour = { onTerm: 'ignored', readyAfter: second / 2, anyPort: true };

/** An image with what was written and installed in a container of it. */
export function withWritten(
  image: ImageDefinition,
  { files: written = {}, folders = [], links, facts }: StoredFiles,
  installed: Iterable<string> = [],
): ImageDefinition {
  const files: Record<string, Content> = { ...image.files };
  const modes = { ...image.facts, ...facts };
  const removed = new Set(image.removed);
  const tools = new Set([...(image.tools ?? []), ...installed]);
  let { size } = image;
  for (const folder of folders) files[`${folder}/`] = '';
  for (const [path, content] of Object.entries(written)) {
    if (content === null) {
      if (!(path in files) || path in systemFiles(image.base)) removed.add(path);
      delete files[path];
      delete modes[path];
      continue;
    }
    files[path] = content;
    if (content === programFile) tools.add(toolName(path));
    // Scripts of images can be run unless somebody says otherwise, and files that are written can't.
    modes[path] = { mode: 0o644, ...modes[path] };
    size += content.length;
  }
  const anyTool = tools.delete('*') || image.anyTool;
  const added = installedServers(tools, anyTool === true && image.base === 'debian');
  return {
    ...image,
    ...(image.servers && added.length > 0 && { servers: { ...Object.fromEntries(added), ...image.servers } }),
    files,
    ...(removed.size > 0 && { removed: [...removed] }),
    facts: modes,
    ...(links && { links }),
    tools: [...tools],
    size,
    ...(anyTool && { anyTool }),
  };
}

/** An image to make others of: what its programs do is known by their names, whatever will be started first. `name` led to it. */
export function asBase(image: ImageDefinition, name = ''): ImageDefinition {
  const {
    entrypoint = [],
    command = [],
    behaviour,
    tags: _,
    checks: __,
    unknown: ___,
    imported: ____,
    message: _____,
    renews: ______,
    ...rest
  } = image;
  const runsCommand = entrypoint.length === 0 || image.entrypointRunsArguments;
  // Shells and interpreters end without a terminal, and not when they have something to do.
  const words = behaviour.runsFor === undefined ? [entrypoint[0], runsCommand ? command[0] : undefined] : [];
  const names = words.filter((name) => name !== undefined).map(toolName);
  names.push(...names.flatMap((one) => secondNames.get(one) ?? []));
  const tag = image.madeFrom === undefined ? /^[^@]*:([\w.-]+)(?:@|$)/.exec(name)?.[1] : undefined;
  return {
    ...rest,
    madeFrom: image.madeFrom ?? image.name,
    ...(tag && !name.startsWith('sha256:') && { madeFromTag: tag }),
    behaviour,
    ...(image.entrypoint && { entrypoint }),
    ...(image.command && { command }),
    tools: [...new Set([...contentsOf(image).tools, ...names])],
    servers: { ...image.servers, ...Object.fromEntries(names.map((name) => [name, behaviour])) },
  };
}

/** A command line without `tini`, `gosu` and their like, which only run the rest. In the catalogue's images they stand for the server. */
export function withoutInit(argv: readonly string[], image: ImageDefinition): readonly string[] {
  const { servers } = image;
  const name = toolName(argv[0] ?? '');
  if (!servers || servers[name]) return argv;
  // Simulated programs run as the user that these name. Servers don't look at their user.
  if (/^(?:gosu|su-exec)$/.test(name) && argv.length > 2 && !isBaseTool(toolName(argv[2]!), image))
    return withoutInit(argv.slice(2), image);
  if (!/^(?:tini|dumb-init)$/.test(name)) return argv;
  const at = argv.findIndex((word, at) => at > 0 && !word.startsWith('-'));
  if (at < 0) return argv;
  const rest = withoutInit(argv.slice(at), image);
  // A script of the image keeps the user that `gosu` gives it.
  const file = `/${toolName(rest[0]!)}`;
  const isScript = rest.length < argv.length - at && Object.keys(image.files ?? {}).some((one) => one.endsWith(file));
  return isScript ? argv.slice(at) : rest;
}

/** Whether an entry script puts its server in front of a word: a flag, or Redis's file of settings. */
export const isForServer = (word = ''): boolean => /^-|\.conf$/.test(word);

/** An image's command, behind the server's name where a build left only the server's arguments. */
export function wholeCommand({ command = [], entrypoint = [], servers = {} }: ImageDefinition): readonly string[] {
  if (!isForServer(command[0])) return command;
  const names = Object.keys(servers);
  const server = names[names.indexOf(toolName(entrypoint[0] ?? '')) + 1];
  return server === undefined ? command : [server, ...command];
}

/** An image that starts another program than the one that it was made of. */
export function withMain(image: ImageDefinition, before: ImageDefinition): ImageDefinition {
  const same = (one: readonly string[] = [], other: readonly string[] = []) => one.join('\0') === other.join('\0');
  // A build may have put a script of its own in the place of the image's.
  const script = `/${toolName(image.entrypoint?.[0] ?? '')}`;
  const isReplaced = ['', '/usr/local/bin'].some((at) => image.files?.[at + script] !== before.files?.[at + script]);
  const sameEntrypoint = same(image.entrypoint, before.entrypoint) && !(isReplaced && script !== '/');
  if (sameEntrypoint && same(image.command, before.command)) return image;
  const { entrypointRunsArguments, subcommands, scripted: _, ...rest } = image;
  const wrapped = sameEntrypoint && entrypointRunsArguments;
  const argv = wrapped ? wholeCommand(image) : [...(image.entrypoint ?? []), ...(image.command ?? [])];
  const [name = ''] = withoutInit(argv, image);
  return {
    ...rest,
    ...(wrapped && { entrypointRunsArguments }),
    ...(sameEntrypoint && subcommands && { subcommands }),
    behaviour: image.servers?.[toolName(name)] ?? assumedServer,
  };
}
