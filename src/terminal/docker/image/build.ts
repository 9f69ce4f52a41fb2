import { IgnoreList } from '../../../formats/ignore-list';
import { longestArchive } from '../../../formats/lazy-bytes';
import { humanSize } from '../../../formats/units';
import { readDockerfile } from '../../../simulation/daemon/build/dockerfile';
import { writtenSources } from '../../../simulation/daemon/build/sources';
import type { TarEntry } from '../../../simulation/unix/archive/tar';
import { writeTar } from '../../../simulation/unix/archive/tar';
import type { Cli, Handler, Handlers } from '../cli';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { splitOnce } from '../flags/lists';
import type { Ulimit } from '../flags/swarm-values';
import { realTarAttributes } from '../local-files';
import { showMessages } from '../messages';
import { fileError, inFolder, resolvePath } from '../paths';
import { readAll } from '../prompt';
import { pairsToMap } from '../service/parts';
import { proxyVariables } from '../settings';
import { allAuths } from '../system/registry';

/** The build context to send to the engine, and the Dockerfile's path within it. */
interface BuildContext {
  readonly archive?: Uint8Array;
  /** The URL of a build context that the engine fetches itself. */
  readonly remote?: string;
  readonly dockerfile: string;
}

/** A build that is ready to be sent. */
export interface PreparedBuild extends BuildContext {
  /**
   * Sends the build and streams the engine's response: all lines, or only the image ID if `quiet`. `version` 1 is the
   * classic builder, and 2 skips the stages that the target doesn't need. `body` replaces the context's archive.
   */
  send(quiet: boolean, version?: 1 | 2, body?: Uint8Array): Promise<AsyncIterable<Uint8Array>>;
}

/**
 * Reads the build context and options from the command line. `ofBuildKit` overrides the tags and platform, and allows a
 * `.dockerignore` file specific to the Dockerfile.
 */
export async function prepareBuild(
  cli: Cli,
  flags: FlagValues,
  source: string,
  ofBuildKit?: { readonly t: readonly string[]; readonly platform: string },
): Promise<PreparedBuild> {
  const file = flags.text('file');
  if (file === '-' && source === '-') {
    throw new CliError("invalid argument: can't use stdin for both build context and dockerfile");
  }
  const context = await contextOf(cli, source, file, ofBuildKit !== undefined);
  const { archive, remote, dockerfile } = context;
  const api = await cli.api();
  const query = { ...queryOf(flags, await buildArguments(cli, flags, api.address)), ...ofBuildKit, dockerfile, remote };
  const request = {
    headers: {
      'Content-Type': 'application/x-tar',
      ...(cli.process.isReal && { 'X-Registry-Config': allAuths(cli, await cli.settings()) }),
    },
  };
  return {
    ...context,
    send: (q, version = 1, body = archive) =>
      api.stream('POST', '/build', {
        ...request,
        ...(body && { body }),
        query: { ...query, q, version: String(version) },
      }),
  };
}

const build: Handler = async ({ cli, flags, operands: [source = ''] }) => {
  const { files, cwd } = cli.process;
  const idFile = flags.text('iidfile') && resolvePath(cwd, flags.text('iidfile'));
  // Removes the ID file first, so that a failed build doesn't leave an earlier build's ID.
  if (idFile && (await files.kind(idFile)) === 'file') await files.remove(idFile);
  const { archive, send } = await prepareBuild(cli, flags, source);
  const quiet = flags.is('quiet');
  const sent = archive ? `Sending build context to Docker daemon  ${humanSize(archive.length)}\r\r\n` : '';
  if (!quiet) cli.out(sent);
  const chunks = await send(quiet).catch((error) => {
    if (quiet) cli.error(sent);
    throw error;
  });
  let id = '';
  const texts: string[] = [];
  const kept = {
    isTerminal: false,
    size: undefined,
    write: (part: string | Uint8Array) => void texts.push(String(part)),
    onResize: () => () => {},
  };
  await showMessages(chunks, quiet ? kept : cli.process.stdout, ({ aux }) => {
    id = (aux as { readonly ID?: string } | undefined)?.ID ?? id;
  }).catch((error) => {
    if (quiet) cli.error(texts.join(''));
    throw error;
  });
  if (quiet) cli.out(texts.join(''));
  if (idFile) await files.write(idFile, quiet ? texts.join('') : id);
  return 0;
};

async function contextOf(cli: Cli, source: string, file: string, isBuildKit: boolean): Promise<BuildContext> {
  if (source === '-') return contextFromInput(await readAll(cli), file);
  const folder = resolvePath(cli.process.cwd, source);
  const kind = await cli.process.files.kind(folder);
  if (!kind && /^(https?:\/\/|git@|git:\/\/|github\.com\/)/.test(source)) {
    return { remote: source, dockerfile: file || 'Dockerfile' };
  }
  const fail = (why: string) => new CliError(`unable to prepare context: ${why}`);
  if (!kind) throw fail(`path ${JSON.stringify(source)} not found`);
  if (kind === 'file') throw fail(`context must be a directory: ${folder}`);
  return contextFromFolder(cli, folder, file, isBuildKit, fail);
}

/** Builds the context from stdin, which is either a tar archive of the whole context or just a Dockerfile. */
function contextFromInput(input: Uint8Array, file: string): BuildContext {
  const isTar = new TextDecoder('latin1').decode(input.subarray(257, 262)) === 'ustar';
  const start = String.fromCharCode(...input.subarray(0, 3));
  const isCompressed = ['\x1f\x8b\x08', 'BZh', '\xfd7z', '\x28\xb5\x2f'].includes(start);
  if (isTar || isCompressed) return { archive: input, dockerfile: file || 'Dockerfile' };
  if (file !== '') {
    throw new CliError(
      'unable to prepare context: ambiguous Dockerfile source: both stdin and flag correspond to Dockerfiles',
    );
  }
  return {
    archive: writeTar([{ name: 'Dockerfile', kind: 'file', mode: 0o600, time: 0, data: input }]),
    dockerfile: 'Dockerfile',
  };
}

async function contextFromFolder(
  cli: Cli,
  folder: string,
  file: string,
  isBuildKit: boolean,
  fail: (why: string) => CliError,
): Promise<BuildContext> {
  const { files, cwd } = cli.process;
  const extra: TarEntry[] = [];
  let dockerfile = 'Dockerfile';
  let list = inFolder(folder, '.dockerignore');
  if (file === '-') {
    dockerfile = `.dockerfile.${Math.floor(cli.now()).toString(16)}`;
    extra.push({ name: dockerfile, kind: 'file', mode: 0o600, time: 0, data: await readAll(cli) });
  } else {
    const path = file === '' ? inFolder(folder, 'Dockerfile') : resolvePath(cwd, file);
    const found = (await files.kind(path)) ? path : file === '' ? inFolder(folder, 'dockerfile') : '';
    if (found === '' || !(await files.kind(found))) {
      throw fail(`unable to evaluate symlinks in Dockerfile path: lstat ${path}: no such file or directory`);
    }
    if (isBuildKit && (await files.kind(`${found}.dockerignore`))) list = `${found}.dockerignore`;
    if (found.startsWith(inFolder(folder, ''))) dockerfile = found.slice(folder.length + 1).replaceAll('\\', '/');
    else {
      dockerfile = `.dockerfile.${Math.floor(cli.now()).toString(16)}`;
      extra.push({ name: dockerfile, kind: 'file', mode: 0o600, time: 0, data: await files.read(found) });
    }
  }
  const ignored = await files.read(list).catch(async (error) => {
    // An unreadable `.dockerignore` is an error: without it, excluded files would end up in the image.
    if ((await files.kind(list)) === 'file') throw new CliError(`open ${list}: ${fileError(error)}`);
    return new Uint8Array();
  });
  // The Dockerfile and its ignore file are always sent. The engine needs both, and excludes them from the image itself.
  const needed = new Set([
    dockerfile,
    list === inFolder(folder, '.dockerignore') ? '.dockerignore' : `${dockerfile}.dockerignore`,
  ]);
  const gather = async (patterns: string): Promise<TarEntry[]> => {
    const ignore = new IgnoreList(patterns);
    const entries: TarEntry[] = [];
    let size = 0;
    for await (const entry of entriesIn(cli, folder, '', ignore, needed)) {
      entries.push({
        ...entry,
        ...realTarAttributes(cli, inFolder(folder, entry.name), entry.kind === 'link'),
        uid: 0,
        gid: 0,
      });
      size += entry.data.length;
      if (size > longestArchive && cli.process.isReal === false)
        throw fail(`the simulation takes ${longestArchive / 2 ** 20} MiB at most: leave files out with .dockerignore`);
    }
    return entries;
  };
  const patterns = new TextDecoder().decode(ignored);
  // BuildKit reads only the files that the Dockerfile names, so if the context is too large, retry with just those.
  const entries = await gather(patterns).catch(async (error) => {
    if (!isBuildKit || cli.process.isReal !== false) throw error;
    const data = extra[0]?.data ?? (await files.read(inFolder(folder, dockerfile)));
    const named = data instanceof Uint8Array && namedFiles(new TextDecoder().decode(data));
    if (!named) throw error;
    return gather(['*', ...named.map((name) => `!${name}`), patterns].join('\n'));
  });
  // The engine keeps a Dockerfile from outside the context out of the image only if `.dockerignore` lists it.
  if (extra[0] && cli.process.isReal) {
    const before = (await files.kind(list)) ? patterns : '.dockerignore';
    const data = new TextEncoder().encode(`${before}\n${dockerfile}\n`);
    extra.push({ ...extra[0], name: '.dockerignore', ...realTarAttributes(cli, list), uid: 0, gid: 0, data });
  }
  return { archive: writeTar([...entries, ...extra]), dockerfile };
}

/**
 * Returns the top-level files and folders of the build context that a Dockerfile refers to, or undefined if it could
 * use any.
 */
function namedFiles(text: string): readonly string[] | undefined {
  const sources = readDockerfile(text).flatMap(writtenSources);
  const names = sources.map((source) => source.replace(/^"|"$/g, '').replace(/^(?:\.?\/)+|\/.*/g, ''));
  return names.some((name) => /^\.*$|[$'"\\]/.test(name)) ? undefined : names;
}

/**
 * Yields the tar entries of a build context. Symbolic links stay links, except for the `needed` files, which the
 * builder must read.
 */
async function* entriesIn(
  cli: Cli,
  folder: string,
  path: string,
  ignore: IgnoreList,
  needed: ReadonlySet<string>,
): AsyncGenerator<TarEntry> {
  const { files } = cli.process;
  const time = Math.floor(cli.now() / 1_000);
  for (const one of [...(await files.list(folder))].sort()) {
    const [place, name] = [inFolder(folder, one), path === '' ? one : `${path}/${one}`];
    const kind = await files.kind(place);
    const leftOut = ignore.ignores(name) && !needed.has(name);
    const isNeeded = [...needed].some((one) => `${one}/`.startsWith(`${name}/`));
    const target = isNeeded ? undefined : files.near?.readLink(place);
    if (target !== undefined) {
      if (!leftOut) yield { name, kind: 'link', mode: 0o777, time, data: new Uint8Array(), target };
    } else if (kind === 'directory') {
      // An ignored folder may still contain files that must be sent.
      if (!leftOut) yield { name, kind: 'folder', mode: 0o755, time, data: new Uint8Array() };
      if (!leftOut || isNeeded || ignore.mayKeepIn(name)) yield* entriesIn(cli, place, name, ignore, needed);
    } else if (kind === 'file' && !leftOut) {
      const mode = (await files.mode(place)) ?? 0o644;
      yield { name, kind: 'file', mode, time, data: await files.read(place) };
    }
  }
}

/**
 * Returns the `--build-arg` values plus the proxy variables from the settings. A bare name takes its value from the
 * environment.
 */
async function buildArguments(cli: Cli, flags: FlagValues, host: string) {
  const { env } = cli.process;
  const given = flags.all<string>('build-arg');
  const names = new Set(given.map((text) => splitOnce(text, '=')[0]));
  return [...given, ...proxyVariables(await cli.settings(), host, names)].map((text): [string, string | null] => {
    const [name, value] = splitOnce(text, '=');
    return [name, value ?? env[name] ?? null];
  });
}

/** Converts the build flags to the query parameters of `POST /build`. */
function queryOf(flags: FlagValues, args: readonly [string, string | null][]) {
  const number = (name: string) => flags.number(name) || undefined;
  const json = (value: object) => (Object.keys(value).length > 0 ? JSON.stringify(value) : undefined);
  return {
    t: flags.all<string>('tag'),
    securityopt: flags.all<string>('security-opt'),
    extrahosts: flags.all<string>('add-host'),
    nocache: flags.is('no-cache'),
    rm: flags.changed('rm') && !flags.is('rm') ? '0' : undefined,
    forcerm: flags.is('force-rm'),
    pull: flags.is('pull'),
    squash: flags.is('squash'),
    isolation: flags.text('isolation'),
    cpusetcpus: flags.text('cpuset-cpus'),
    cpusetmems: flags.text('cpuset-mems'),
    networkmode: flags.text('network') === 'default' ? undefined : flags.text('network'),
    cpushares: number('cpu-shares'),
    cpuquota: number('cpu-quota'),
    cpuperiod: number('cpu-period'),
    memory: number('memory'),
    memswap: number('memory-swap'),
    shmsize: number('shm-size'),
    cgroupparent: flags.text('cgroup-parent'),
    ulimits: json(flags.all<Ulimit>('ulimit')),
    buildargs: json(Object.fromEntries(args)),
    labels: json(pairsToMap(flags.all('label'))),
    cachefrom: json(flags.all('cache-from')),
    target: flags.text('target'),
    platform: flags.text('platform').toLowerCase(),
  };
}

export const buildHandlers: Handlers = { 'image build': build };
