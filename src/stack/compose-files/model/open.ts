import { decodeTextFile } from '../../../formats/text';
import type { OnUnset } from '../../compose/dotenv';
import { parseDotEnv } from '../../compose/dotenv';
import { folderOf, toAbsolutePath } from '../../compose/paths';
import type { Lookup } from '../../compose/template';
import { lookupIn } from '../../compose/template';
import { baseName } from '../../project/disk';
import type { YamlMap } from '../../yaml/values';
import { normalize } from './normalize';
import type { Objects, Project, Service } from './project';
import { projectOf } from './project';
import type { ComposeDisk, Dialect } from './read';
import { ComposeReader } from './read';
import { withProfiles } from './select';

export interface ProjectOptions {
  /** The Compose files as given on the command line, relative to the working directory. */
  readonly files: readonly string[];
  readonly name?: string;
  readonly folder?: string;
  readonly envFiles: readonly string[];
  readonly profiles: readonly string[];
}

export interface Surroundings {
  readonly files: ComposeDisk;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly dialect: Dialect;
  /** The default file names, of which the first one found is used, and the names of their override files. */
  readonly usual: readonly string[];
  readonly overrides: readonly string[];
  /** True if variables are left uninterpolated. */
  readonly keepsVariables?: boolean;
  /** True if defaults, such as the network `default`, aren't filled in. */
  readonly isBare?: boolean;
  warn(text: string): void;
}

/** Turns a folder name into a valid project name. */
function projectNameOf(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '')
    .replace(/^[_-]+/, '');
}

/** Finds the default Compose file and its override file, in a folder or the nearest parent that has one. */
async function usualFiles(around: Surroundings, start: string): Promise<readonly string[]> {
  for (let folder = start; ; folder = folderOf(folder)) {
    const names = await around.files.list(folder).catch(() => [] as readonly string[]);
    const found = around.usual.filter((name) => names.includes(name)).map((name) => toAbsolutePath(folder, name));
    const [winner] = found;
    if (winner) {
      if (found.length > 1) {
        around.warn(`Found multiple config files with supported names: ${found.join(', ')}`);
        around.warn(`Using ${winner}`);
      }
      const over = around.overrides.find((name) => names.includes(name));
      return over ? [winner, toAbsolutePath(folder, over)] : [winner];
    }
    if (folder === folderOf(folder)) return [];
  }
}

/** A project's file paths, folder and variables, which are known before any Compose file is read. */
interface Located {
  readonly files: readonly string[];
  readonly folder: string;
  readonly environment: Readonly<Record<string, string>>;
}

/** Finds a project's files. Throws with Compose's error message if an env file can't be read. */
async function locate(around: Surroundings, reader: ComposeReader, options: ProjectOptions): Promise<Located> {
  const { cwd, env, files } = around;
  const given = options.files.map((name) => toAbsolutePath(cwd, name));
  const folderWith = (paths: readonly string[]) =>
    options.folder ? toAbsolutePath(cwd, options.folder) : paths[0] ? folderOf(paths[0]) : cwd;
  const outer = { ...env, PWD: cwd };
  const variablesAt = async (folder: string): Promise<Readonly<Record<string, string>>> => {
    const usual = toAbsolutePath(folder, '.env');
    const own = options.envFiles.map((name) => toAbsolutePath(cwd, name));
    const isWanted = !/^(1|t|true)$/i.test(env.COMPOSE_DISABLE_ENV_FILE ?? '');
    const paths = own.length > 0 ? own : isWanted && (await files.kind(usual)) === 'file' ? [usual] : [];
    return reader.variables(paths, lookupIn(outer));
  };
  const start = folderWith(given);
  const first: Readonly<Record<string, string>> = { ...(await variablesAt(start)), ...outer };
  const named = first.COMPOSE_FILE?.split(first.COMPOSE_PATH_SEPARATOR || ':').filter((name) => name !== '') ?? [];
  const paths =
    given.length > 0
      ? given
      : named.length > 0
        ? named.map((name) => toAbsolutePath(cwd, name))
        : await usualFiles(around, folderWith([]));
  const folder = folderWith(paths);
  const environment = folder === start ? first : { ...(await variablesAt(folder)), ...first };
  return { files: paths, folder, environment };
}

/**
 * Returns the project's name, taken from the option, the environment, the Compose files or the folder, in that order.
 */
function nameOf(options: ProjectOptions, { folder, environment }: Located, file: YamlMap, rootName = ''): string {
  const given = options.name || environment.COMPOSE_PROJECT_NAME;
  if (given) {
    if (projectNameOf(given) === given) return given;
    const rule =
      'must consist only of lowercase alphanumeric characters, hyphens, and underscores as well as start with a letter or number';
    throw new Error(`invalid project name ${JSON.stringify(given)}: ${rule}`);
  }
  const name = projectNameOf(
    typeof file.name === 'string' && file.name !== '' ? file.name : baseName(folder) || rootName,
  );
  if (name === '') throw new Error('project name must not be empty');
  return name;
}

/** Loads a Compose project from its files. Throws with Compose's error message. */
export async function openProject(around: Surroundings, options: ProjectOptions): Promise<Project> {
  const home = around.env.HOME ?? around.env.USERPROFILE ?? '';
  const reader = new ComposeReader({ ...around, home });
  const located = await locate(around, reader, options);
  const { folder, files } = located;
  if (files.length === 0) throw new Error('no configuration file provided: not found');
  // The files may use `COMPOSE_PROJECT_NAME` but may also set the project's name, so read them with a provisional name.
  const known = options.name || located.environment.COMPOSE_PROJECT_NAME || projectNameOf(baseName(folder));
  const environment: Record<string, string> = { ...located.environment, COMPOSE_PROJECT_NAME: known };
  const file = await reader.files(files, { folder, lookup: lookupIn(environment), above: [] });
  const name = nameOf(options, located, file, around.dialect.rootName);
  environment.COMPOSE_PROJECT_NAME = name;
  const normal = normalize(file, name, lookupIn(environment), around.isBare);
  const asked = options.profiles.length > 0 ? options.profiles : (environment.COMPOSE_PROFILES ?? '').split(',');
  const profiles = asked.map((one) => one.trim()).filter((one) => one !== '');
  const project = withProfiles(projectOf(normal, { name, folder, files, environment }), profiles);
  around.dialect.check(project, file);
  return withLabelFiles(around.files, project);
}

async function readProjectText(files: ComposeDisk, path: string, kind: string): Promise<string> {
  const found = await files.kind(path);
  if (found === undefined) throw new Error(`${kind} file ${path} not found: stat ${path}: no such file or directory`);
  return decodeTextFile(await files.read(path));
}

async function eachService(
  services: Objects<Service>,
  change: (service: Service) => Promise<Service>,
): Promise<Objects<Service>> {
  const changed = await Promise.all(
    Object.entries(services).map(async ([name, service]) => [name, await change(service)] as const),
  );
  return Object.fromEntries(changed);
}

async function withLabelFiles(files: ComposeDisk, project: Project): Promise<Project> {
  const services = await eachService(project.services, async (service) => {
    if (!service.label_file?.length) return service;
    const labels: Record<string, string> = {};
    for (const path of service.label_file)
      Object.assign(
        labels,
        parseDotEnv(await readProjectText(files, path, 'label'), (name) => labels[name]),
      );
    return { ...service, labels: { ...labels, ...service.labels } };
  });
  return { ...project, services };
}

/** Adds the variables from `env_file` to each service's `environment`, whose own values take precedence. */
export async function withEnvFiles(files: ComposeDisk, project: Project, unset?: OnUnset): Promise<Project> {
  const services = await eachService(project.services, async ({ env_file: list, ...service }) => {
    const own = service.environment ?? {};
    const variables: Record<string, string> = {};
    const lookup: Lookup = (name) => project.environment[name] ?? own[name] ?? undefined;
    for (const { path = '', required, format } of list ?? []) {
      if (!required && (await files.kind(path)) === undefined) continue;
      const text = await readProjectText(files, path, 'env');
      try {
        Object.assign(
          variables,
          format === 'raw' ? rawVariables(text, lookup) : parseDotEnv(text, lookup, unset, variables),
        );
      } catch (error) {
        throw new Error(`failed to read ${path}: ${(error as Error).message}`);
      }
    }
    const environment = { ...variables, ...own };
    return Object.keys(environment).length > 0 ? { ...service, environment } : service;
  });
  return { ...project, services };
}

/** Parses an env file as `docker run --env-file` does, taking values literally. */
function rawVariables(text: string, lookup: Lookup): Readonly<Record<string, string>> {
  const lines = text.split(/\r?\n/).filter((line) => line.trim() !== '' && !line.startsWith('#'));
  return Object.fromEntries(
    lines.flatMap((line) => {
      const at = line.indexOf('=');
      const value = at < 0 ? lookup(line) : line.slice(at + 1);
      return value === undefined ? [] : [[at < 0 ? line : line.slice(0, at), value]];
    }),
  );
}
