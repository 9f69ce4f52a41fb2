import { second } from '../../runtime';
import { toolName } from '../../unix/table';
import { serverAliases } from './catalogue/programs';
import { imageContents, isBaseTool } from './contents';
import type { Behaviour, ImageDefinition } from './definition';

/** The behaviour of an image's unknown program: it runs until it is stopped, as most main processes do. */
export const assumedServer: Behaviour = { onTerm: 'ignored', readyAfter: second / 2, anyPort: true };

/**
 * Prepares an image as the base of others, keeping its servers' behaviour by program name. `name` is the reference by
 * which it was found.
 */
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
    ...inherited
  } = image;
  const { described: _described, records: _records, parent: _parent, ...rest } = inherited;
  const runsCommand = entrypoint.length === 0 || image.entrypointRunsArguments;
  // Don't record a program that exits at once as a server: it is a shell or interpreter, which exits only when it has
  // no terminal and nothing to run.
  const words = behaviour.runsFor === undefined ? [entrypoint[0], runsCommand ? command[0] : undefined] : [];
  const names = words.filter((name) => name !== undefined).map(toolName);
  names.push(...names.flatMap((program) => serverAliases.get(program) ?? []));
  const tag = image.madeFrom === undefined ? /^[^@]*:([\w.-]+)(?:@|$)/.exec(name)?.[1] : undefined;
  return {
    ...rest,
    madeFrom: image.madeFrom ?? image.name,
    ...(tag && !name.startsWith('sha256:') && { madeFromTag: tag }),
    behaviour,
    ...(image.entrypoint && { entrypoint }),
    ...(image.command && { command }),
    tools: [...new Set([...imageContents(image).tools, ...names])],
    servers: { ...image.servers, ...Object.fromEntries(names.map((name) => [name, behaviour])) },
  };
}

/**
 * Strips wrappers such as `tini` and `gosu` from a command line. They are kept in catalogue images, where they stand
 * for the server.
 */
export function withoutInit(argv: readonly string[], image: ImageDefinition): readonly string[] {
  const { servers } = image;
  const name = toolName(argv[0] ?? '');
  if (!servers || servers[name]) return argv;
  // Keep `gosu` or `su-exec` before a simulated program, which must run as the named user. Imitated servers ignore
  // their user.
  if (/^(?:gosu|su-exec)$/.test(name) && argv.length > 2 && !isBaseTool(toolName(argv[2]!), image))
    return withoutInit(argv.slice(2), image);
  if (!/^(?:tini|dumb-init)$/.test(name)) return argv;
  const at = argv.findIndex((word, at) => at > 0 && !word.startsWith('-'));
  if (at < 0) return argv;
  const rest = withoutInit(argv.slice(at), image);
  // Keep `gosu` before one of the image's own scripts too, since the script must run as the named user.
  const file = `/${toolName(rest[0]!)}`;
  const isScript = rest.length < argv.length - at && Object.keys(image.files ?? {}).some((path) => path.endsWith(file));
  return isScript ? argv.slice(at) : rest;
}

/** Returns true if an entrypoint script puts its server before this argument: a flag, or Redis's config file. */
export const isServerArgument = (word = ''): boolean => /^-|\.conf$/.test(word);

/** Returns an image's command, prefixed with the server's name if a build left only its arguments. */
export function wholeCommand({ command = [], entrypoint = [], servers = {} }: ImageDefinition): readonly string[] {
  if (!isServerArgument(command[0])) return command;
  const names = Object.keys(servers);
  const server = names[names.indexOf(toolName(entrypoint[0] ?? '')) + 1];
  return server === undefined ? command : [server, ...command];
}

/** Updates an image's behaviour if it starts a different program than its base image `before`. */
export function withMainBehaviour(image: ImageDefinition, before: ImageDefinition): ImageDefinition {
  const same = (words: readonly string[] = [], other: readonly string[] = []) => words.join('\0') === other.join('\0');
  // A build may have replaced the image's entrypoint script.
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
