import type { ProjectOptions } from '../../../stack/compose-files/model/open';
import { openProject, withEnvFiles } from '../../../stack/compose-files/model/open';
import type { Project } from '../../../stack/compose-files/model/project';
import { specification } from '../../../stack/compose-files/model/read';
import { withEnabled, withoutUnused, withSelected } from '../../../stack/compose-files/model/select';
import type { Api } from '../../../terminal/docker/api';
import { Cli } from '../../../terminal/docker/cli';
import { CliError } from '../../../terminal/docker/errors';
import type { FlagValues } from '../../../terminal/docker/flags/flag-values';
import { confirmed, readLine } from '../../../terminal/docker/prompt';
import type { HostFiles } from '../../../terminal/host-process';
import type { Own } from '../engine/containers';
import { containersOf } from '../engine/containers';
import { withPipedFile } from '../model/piped';
import type { Mode } from './progress';
import { Progress } from './progress';

const usual = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const overrides = usual.map((name) => name.replace('.y', '.override.y'));

/** Returns true if the value of a Compose variable means yes, such as `1`, `true` or `on`. */
export const isYes = (text: string | undefined): boolean => /^(?:1|t|true|y|yes|on)$/i.test(text ?? '');

/** Runs an action and rethrows any Error as a CliError, which the command prints as its own error. */
export async function withCliErrors<T>(action: () => T | Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof CliError || !(error instanceof Error)) throw error;
    throw new CliError(error.message);
  }
}

/** Throws if a name isn't that of an enabled service. */
export function requireServices(project: Project, names: readonly string[]): void {
  for (const name of names)
    if (!(name in project.services))
      throw new CliError(`no such service: ${name}: ${name in project.disabled ? 'disabled' : 'not found'}`);
}

/** The state of one `docker compose` invocation: its global options, its engine and its progress style. */
export class Session {
  constructor(
    readonly cli: Cli,
    /** The global options, which come before the subcommand. */
    readonly globals: FlagValues,
    readonly mode: Mode,
  ) {}

  get env(): Readonly<Record<string, string>> {
    return this.cli.process.env;
  }

  /** The separator between the parts of a container's name. */
  get separator(): '-' | '_' {
    return this.globals.is('compatibility') || isYes(this.env.COMPOSE_COMPATIBILITY) ? '_' : '-';
  }

  /**
   * Returns true if orphan containers are to be removed, according to `--remove-orphans` or else
   * `COMPOSE_REMOVE_ORPHANS`.
   */
  removesOrphans(flags: FlagValues): boolean {
    return flags.changed('remove-orphans') ? flags.is('remove-orphans') : isYes(this.env.COMPOSE_REMOVE_ORPHANS);
  }

  get #options(): ProjectOptions {
    const { globals, env } = this;
    const listed = (text: string | undefined) => (text ?? '').split(',').filter((one) => one !== '');
    return {
      files: globals.all('file'),
      name: globals.text('project-name'),
      folder: globals.text('project-directory') || globals.text('workdir'),
      envFiles: globals.changed('env-file') ? globals.all('env-file') : listed(env.COMPOSE_ENV_FILES),
      profiles: globals.all('profile'),
    };
  }

  #ownFiles: HostFiles | undefined;

  get #files(): HostFiles {
    this.#ownFiles ??= withPipedFile(this.cli.process, this.globals.all('file'));
    return this.#ownFiles;
  }

  /** Loads the whole project from its Compose files, without selecting services. */
  whole(keepsVariables = false, isBare = false): Promise<Project> {
    const { cwd, env } = this.cli.process;
    const files = this.#files;
    const warn = (text: string) => this.cli.warn(text);
    const around = { files, cwd, env, dialect: specification, usual, overrides, keepsVariables, isBare, warn };
    return withCliErrors(() => openProject(around, this.#options));
  }

  withEnvFiles(project: Project): Promise<Project> {
    const unset = (name: string, message?: string) => this.cli.warn(message ?? specification.tellUnset(name));
    return withCliErrors(() => withEnvFiles(this.cli.process.files, project, unset));
  }

  /** Loads the project with only the named services and their dependencies, or with all services if none is named. */
  async project(names: readonly string[] = [], alone = false): Promise<Project> {
    const project = withEnabled(await this.whole(), names);
    const read = await this.withEnvFiles(project);
    const chosen = await withCliErrors(() => withSelected(read, names, alone));
    return this.globals.is('all-resources') ? chosen : withoutUnused(chosen);
  }

  /** Returns the project's name, and the project itself if it has Compose files. Some commands need only the name. */
  async known(names: readonly string[] = []): Promise<{ readonly name: string; readonly project?: Project }> {
    const given = this.globals.text('project-name');
    if (given !== '' && !this.globals.changed('file')) return { name: given };
    try {
      const project = await this.project(names);
      return { name: project.name, project };
    } catch (error) {
      const named = this.env.COMPOSE_PROJECT_NAME;
      if (!named) throw error;
      return { name: named };
    }
  }

  /** Returns a copy whose requests Ctrl-C doesn't cancel, for cleanup that must finish. */
  undisturbed(): Session {
    const { process, globals } = this.cli;
    const cli = new Cli({ ...process, signal: new AbortController().signal }, globals);
    return new Session(cli, this.globals, this.mode);
  }

  api(): Promise<Api> {
    return this.cli.api();
  }

  async containers(name: string, options: { readonly oneoff?: boolean; readonly all?: boolean } = {}): Promise<Own[]> {
    const found = await containersOf(await this.api(), name, options.all ?? true);
    return found.filter(({ oneoff, hash }) => hash !== '' && (options.oneoff || !oneoff));
  }

  /**
   * Picks a service's container: the one that `--index` names, or else the lowest-numbered. Containers of `run` come
   * last, newest first.
   */
  async container(service: string, index: number, all = false): Promise<Own> {
    const { name } = await this.known();
    const [first] = (await this.containers(name, { oneoff: true, all }))
      .filter((one) => one.service === service && (index === 0 || one.number === index))
      .sort((a, b) => Number(a.oneoff) - Number(b.oneoff) || (a.oneoff ? a.place - b.place : a.number - b.number));
    if (first) return first;
    throw new CliError(`service ${JSON.stringify(service)} is not running${index > 0 ? ` container #${index}` : ''}`);
  }

  /** Runs an action with a progress display, and closes the display afterwards. */
  async progress<T>(title: string, action: (progress: Progress) => Promise<T>): Promise<T> {
    const { stderr, clock } = this.cli.process;
    const progress = new Progress(title, this.mode, stderr, clock);
    try {
      return await action(progress);
    } finally {
      progress.close();
    }
  }

  /**
   * Asks the user to confirm a destructive action. Without a terminal, it prints only the question and reads one line.
   */
  async confirms(question: string): Promise<boolean> {
    if (this.cli.process.stdin.isTerminal) return confirmed(this.cli, `? ${question}`);
    this.cli.out(question);
    return isYes((await readLine(this.cli)).trim());
  }

  /** Returns a progress display that prints nothing. */
  quietly(): Progress {
    const { stderr, clock } = this.cli.process;
    return new Progress('', 'quiet', stderr, clock);
  }

  /** Returns a container's name without the project prefix, as logs show it. */
  shortName(project: string, { name, service, number }: Own): string {
    const usualName = [project, service, number].join(this.separator);
    return name === usualName ? name.slice(project.length + 1) : name;
  }
}
