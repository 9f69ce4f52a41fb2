import type { Api } from '../../docker/api';
import { Cli } from '../../docker/cli';
import { CliError } from '../../docker/errors';
import type { FlagValues } from '../../docker/flags/flag-values';
import { confirmed, readLine } from '../../docker/prompt';
import type { HostFiles } from '../../host-process';
import type { Own } from '../engine/containers';
import { containersOf } from '../engine/containers';
import type { ProjectOptions } from '../model/open';
import { openProject, withEnvFiles } from '../model/open';
import { withPipedFile } from '../model/piped';
import type { Project } from '../model/project';
import { specification } from '../model/read';
import { withEnabled, withoutUnused, withSelected } from '../model/select';
import type { Mode } from './progress';
import { Progress } from './progress';

const usual = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const overrides = usual.map((name) => name.replace('.y', '.override.y'));

/** Text that means yes in Compose's variables. */
export const isYes = (text: string | undefined): boolean => /^(?:1|t|true|y|yes|on)$/i.test(text ?? '');

/** Hands on what Compose says of a project as the command's own error. */
export async function told<T>(action: () => T | Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof CliError || !(error instanceof Error)) throw error;
    throw new CliError(error.message);
  }
}

/** Throws for a name that is none of an enabled service. */
export function requireServices(project: Project, names: readonly string[]): void {
  for (const name of names)
    if (!(name in project.services))
      throw new CliError(`no such service: ${name}: ${name in project.disabled ? 'disabled' : 'not found'}`);
}

/** One `docker compose` command: its options, its engine, and how it tells what it does. */
export class Session {
  constructor(
    readonly cli: Cli,
    /** What stood before the command. */
    readonly globals: FlagValues,
    readonly mode: Mode,
  ) {}

  get env(): Readonly<Record<string, string>> {
    return this.cli.process.env;
  }

  /** Between the parts of containers' names. */
  get separator(): '-' | '_' {
    return this.globals.is('compatibility') || isYes(this.env.COMPOSE_COMPATIBILITY) ? '_' : '-';
  }

  /** Whether containers of services that are gone go as well: `--remove-orphans`, else its variable. */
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

  /** The project as its files say it, all of it. */
  whole(keepsVariables = false, isBare = false): Promise<Project> {
    const { cwd, env } = this.cli.process;
    const files = this.#files;
    const warn = (text: string) => this.cli.warn(text);
    const around = { files, cwd, env, dialect: specification, usual, overrides, keepsVariables, isBare, warn };
    return told(() => openProject(around, this.#options));
  }

  withEnvFiles(project: Project): Promise<Project> {
    const unset = (name: string, message?: string) => this.cli.warn(message ?? specification.tellUnset(name));
    return told(() => withEnvFiles(this.cli.process.files, project, unset));
  }

  /** The project with some of its services and what they need; without names with all. */
  async project(names: readonly string[] = [], alone = false): Promise<Project> {
    const project = withEnabled(await this.whole(), names);
    const read = await this.withEnvFiles(project);
    const chosen = await told(() => withSelected(read, names, alone));
    return this.globals.is('all-resources') ? chosen : withoutUnused(chosen);
  }

  /** The project's name, and its files if there are any: some commands need but the name. */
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

  /** The same after Ctrl-C: what must still be done, is not broken off. */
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
   * The container of a service that a command means: that of `--index`, else the one with the lowest number. Those that
   * `run` made come last, the newest of them first.
   */
  async container(service: string, index: number, all = false): Promise<Own> {
    const { name } = await this.known();
    const [first] = (await this.containers(name, { oneoff: true, all }))
      .filter((one) => one.service === service && (index === 0 || one.number === index))
      .sort((a, b) => Number(a.oneoff) - Number(b.oneoff) || (a.oneoff ? a.place - b.place : a.number - b.number));
    if (first) return first;
    throw new CliError(`service ${JSON.stringify(service)} is not running${index > 0 ? ` container #${index}` : ''}`);
  }

  /** Does something while its progress is told. */
  async progress<T>(title: string, action: (progress: Progress) => Promise<T>): Promise<T> {
    const { stderr, clock } = this.cli.process;
    const progress = new Progress(title, this.mode, stderr, clock);
    try {
      return await action(progress);
    } finally {
      progress.close();
    }
  }

  /** Asks before something is lost. Without a terminal, the question has no decoration. */
  async confirms(question: string): Promise<boolean> {
    if (this.cli.process.stdin.isTerminal) return confirmed(this.cli, `? ${question}`);
    this.cli.out(question);
    return isYes((await readLine(this.cli)).trim());
  }

  /** For what is done without a word. */
  quietly(): Progress {
    const { stderr, clock } = this.cli.process;
    return new Progress('', 'quiet', stderr, clock);
  }

  /** The name without the project's, as logs have it. */
  shortName(project: string, { name, service, number }: Own): string {
    const usualName = [project, service, number].join(this.separator);
    return name === usualName ? name.slice(project.length + 1) : name;
  }
}
