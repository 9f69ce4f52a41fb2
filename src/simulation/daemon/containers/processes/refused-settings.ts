import { isAtOrBelow, mountAt } from '../../../../formats/paths';
import { closestSpelling } from '../../../../formats/spelling';
import type { Process } from '../../../unix';
import { hostAddresses } from '../../../unix';
import { normalizePath } from '../../../unix/files/file-system';
import { optionValue } from '../../../unix/option-value';
import type { ImageDefinition, Refusal } from '../../images/definition';
import { guestOf } from '../../installed-guests';
import type { Container } from '../container';
import { userID } from '../users';

/** Extracts the settings from a program's arguments: `--name=value`, `--name value` and `-c name=value`. */
function settingsOf(argv: readonly string[]): readonly string[] {
  return argv.slice(1).flatMap((word, index) => {
    if (argv[index] === '-c' && /^[\w.]+=/.test(word)) return [word];
    return /^--?[a-z][\w.[\]-]+/i.test(word) ? [word.replace(/^-+/, '')] : [];
  });
}

const nameOf = (setting: string): string => setting.replace(/[= ].*/s, '');
/** Normalises a setting's name, since programs accept any case and both `_` and `-`. */
const normalizeName = (name: string): string => name.toLowerCase().replaceAll('_', '-');

/** Returns true if a setting's name is in `names`, or nested under a name in it. */
function isAmong(name: string, names: readonly string[]): boolean {
  return names.some((listed) => {
    if (listed.endsWith('=')) return `${name}=` === listed;
    return name === listed || (name.startsWith(listed) && /^[.[]/.test(name.slice(listed.length)));
  });
}

function isRefused(setting: string, { any, except, misspelt = [] }: Refusal): boolean {
  const name = normalizeName(nameOf(setting));
  if (any) return isAmong(name, any.map(normalizeName));
  if (except) return !isAmong(name, except.map(normalizeName));
  const known = misspelt.map(normalizeName);
  return !isAmong(name, known) && closestSpelling(name, known) !== undefined;
}

/** Returns the first file named by these settings that certainly doesn't exist. A volume might contain any file. */
function absentFile(names: readonly string[], process: ProcessSettings): string | undefined {
  // Read only `argv` up front: a process's file system is created on first access, and most command lines name no file.
  const { argv } = process;
  const mayHave = (path: string) =>
    process.machine?.mounts.some(
      ({ type, assumed, target }) => (type === 'volume' || assumed) && `${path}/`.startsWith(`${target}/`),
    ) ?? false;
  const ofVariables = names.flatMap((name) => (/^[A-Z_]+$/.test(name) && process.env.get(name)) || []);
  return argv
    .flatMap((word, index) => {
      const [name = '', value = argv[index + 1] ?? ''] = word.replace(/^--?/, '').split(/=(.*)/s);
      // Redis's entrypoint script treats a lone config file as an argument of the server.
      const isBare = names.includes('redis-server') && name === 'docker-entrypoint.sh' && value.endsWith('.conf');
      return names.includes(normalizeName(name)) || isBare ? [value] : [];
    })
    .concat(ofVariables)
    .find((path) => path.startsWith('/') && !process.fs.exists(path) && !mayHave(path));
}

/** Returns the first folder that has a mount although the image's settings forbid one there. */
function wrongMount({ mounts = [], unless }: Refusal, { env = [] }: ImageDefinition, process: ProcessSettings) {
  const isChanged = unless !== undefined && !env.includes(`${unless}=${process.env.get(unless)}`);
  return isChanged ? undefined : mounts.find((path) => process.machine?.mounts.some(({ target }) => target === path));
}

type ProcessSettings = Pick<Process, 'argv' | 'env' | 'fs' | 'machine'>;

/** Returns the log and exit code of a program that rejects one of its settings, or undefined if it accepts all. */
export function refusedSetting(
  definition: ImageDefinition,
  process: ProcessSettings,
  isNew: boolean,
): Pick<Refusal, 'log' | 'exitCode'> | undefined {
  const { refuses = [] } = definition;
  if (refuses.length === 0) return undefined;
  const inFiles = guestOf(definition.behaviour)?.settings?.(process) ?? [];
  const settings = [...settingsOf(process.argv), ...inFiles];
  for (const refusal of refuses) {
    const { variables, files, oneDash = [], unless = '' } = refusal;
    // A database's entrypoint script checks its variables only if it finds no data.
    if (variables && !isNew) continue;
    const old = process.argv.find((word) => /^-\w/.test(word) && isAmong(nameOf(word.slice(1)), oneDash))?.slice(1);
    const file = files && !process.env.get(unless) ? absentFile(files, process) : undefined;
    const setting = variables
      ? variables.find((variable) =>
          variable.includes('=')
            ? variable === `${nameOf(variable)}=${process.env.get(nameOf(variable))}`
            : process.env.get(variable),
        )
      : (old ??
        file ??
        wrongMount(refusal, definition, process) ??
        settings.find((candidate) => isRefused(candidate, refusal)));
    if (setting === undefined) continue;
    const name = nameOf(setting);
    const words: Readonly<Record<string, string | undefined>> = {
      setting,
      file,
      name,
      letter: name[0],
      node: name.replace(/[.[].*/s, ''),
    };
    const log = refusal.log.replace(/\{\{(\w+)\}\}/g, (all, word: string) => words[word] ?? all);
    return { log, exitCode: refusal.exitCode };
  }
  return undefined;
}

/** Returns the log and exit code of a server whose user can't write to the empty host folder mounted for its data. */
export function refusedFolder(
  { definition: { refuses = [], behaviour }, mounts }: Container,
  process: Process,
): Pick<Refusal, 'log' | 'exitCode'> | undefined {
  for (const { folder, unless = '', log, exitCode } of refuses) {
    if (folder === undefined || !mounts.some(({ type }) => type === 'bind')) continue;
    const { argv, cwd, env, fs, user } = process;
    const [usual = '', name = ''] = folder.split('=').reverse();
    const given = (name && (optionValue(argv, `--${name}`) ?? env.get(name))) || usual;
    const path = normalizePath(given, cwd);
    const mount = mountAt(mounts, path);
    if (mount?.type !== 'bind' || mount.assumed || mount.isShared || env.has(unless)) continue;
    // Loki takes its folders from its config file.
    const config = name ? undefined : (optionValue(argv, '-config.file') ?? optionValue(argv, '--config.file'));
    const words = config && fs.read(normalizePath(config, cwd))?.split(/[\s'"]+/);
    if (words && !words.some((word) => isAtOrBelow(word, path))) continue;
    // Don't fail a server that has an ordinary user's UID: on a real machine that user may have created the folder,
    // although the simulated shell created it as root.
    const uid = userID(fs, user.split(':')[0]!);
    if (uid >= 1_000 && uid < 10_000 && !mount.isMade) continue;
    const own = Object.keys(behaviour.writes ?? {});
    const isEmpty = fs
      .list(path)
      .every((entry) => entry.startsWith('.') || own.some((file) => isAtOrBelow(file, `${path}/${entry}`)));
    if (isEmpty && fs.denies?.(fs.exists(path) ? path : mount.target, 2))
      return { log: log.replaceAll('{{file}}', given), exitCode };
  }
  return undefined;
}

/**
 * Returns the log and exit code of an application whose variables name a swarm host that doesn't resolve, or undefined
 * if all resolve.
 */
export function unknownServer(
  { refuses = [] }: ImageDefinition,
  process: Process,
): Pick<Refusal, 'log' | 'exitCode'> | undefined {
  for (const { hosts = [], log, exitCode } of refuses) {
    const place = hosts.map((name) => process.env.get(name)).find(Boolean);
    // Check the variable only if it names one host without a dot: a dotted name may be outside the swarm, and in a list
    // of hosts one that resolves may be enough.
    const host = place && /^(?:.*\/\/(?:.*@)?)?([a-z][\w-]*)(?::\d+)?(?:$|\/)/i.exec(place)?.[1];
    if (!host || [...process.env.values()].some((value) => /^(?:sqlite3?|dev-file|dev-mem)$/.test(value))) continue;
    if (hostAddresses(process, host).length === 0) return { log: log.replaceAll('{{host}}', host), exitCode };
  }
  return undefined;
}
