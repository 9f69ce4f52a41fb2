import { NoMapping } from '../../../stack/compose-files/documents';
import type { ProjectOptions } from '../../../stack/compose-files/model/open';
import { openProject, withEnvFiles } from '../../../stack/compose-files/model/open';
import type { Project, Service } from '../../../stack/compose-files/model/project';
import { withEnabled } from '../../../stack/compose-files/model/select';
import type { HostProcess } from '../../../terminal/host-process';
import type { Arguments } from './arguments';
import type { ComposeCommand } from './command-data';
import { oldDialect } from './dialect';

/** An error that `docker-compose` prints before it exits with code 1. */
export class ComposeError extends Error {}

export interface ProjectService extends Service {
  readonly name: string;
  readonly after: readonly string[];
}

export interface OldProject extends Project {
  /** The enabled services in start order, each after its dependencies. */
  readonly order: readonly ProjectService[];
  readonly warnings: readonly string[];
}

const usualFiles = ['docker-compose.yml', 'docker-compose.yaml', 'compose.yml', 'compose.yaml'];
const overrides = ['docker-compose.override.yml', 'docker-compose.override.yaml'];

const noFile = `
        Can't find a suitable configuration file in this directory or any
        parent. Are you in the right directory?

        Supported filenames: ${usualFiles.join(', ')}
        `;

/** Sorts the services as the real `docker-compose` does, with dependencies first. */
export function sortedServices(project: Project): string[] {
  const names = project.written;
  const all = { ...project.services, ...project.disabled };
  const left = [...names];
  const sorted: string[] = [];
  const visitOne = (name: string): void => {
    if (!left.includes(name)) return;
    names.filter((one) => name in (all[one]?.depends_on ?? {})).forEach(visitOne);
    left.splice(left.indexOf(name), 1);
    sorted.unshift(name);
  };
  while (left.length > 0) visitOne(left.at(-1)!);
  return sorted;
}

const ordered = (project: Project): ProjectService[] =>
  sortedServices(project).flatMap((name) => {
    const service = project.services[name];
    return service ? { ...service, name, after: Object.keys(service.depends_on ?? {}) } : [];
  });

/** Loads the project from the given files or the working directory. Throws a ComposeError on failure. */
export async function readProject(
  process: HostProcess,
  options: ProjectOptions & { readonly named?: readonly string[] },
): Promise<OldProject> {
  const warnings: string[] = [];
  const around = {
    files: process.files,
    cwd: process.cwd,
    env: process.env,
    dialect: oldDialect(process.cwd),
    usual: usualFiles,
    overrides,
    warn: (text: string) => void (warnings.includes(text) || warnings.push(text)),
  };
  try {
    const read = withEnabled(await openProject(around, options), options.named ?? []);
    const { services: disabled } = await withEnvFiles(process.files, { ...read, services: read.disabled });
    const project = { ...(await withEnvFiles(process.files, read)), disabled };
    for (const { build } of Object.values(project.services))
      if (build?.context?.startsWith('/') && !(await process.files.kind(build.context)))
        throw new Error(`build path ${build.context} either does not exist, is not accessible, or is not a valid URL.`);
    return { ...project, order: ordered(project), warnings };
  } catch (error) {
    const { message } = error as Error;
    if (error instanceof NoMapping) {
      const type = Array.isArray(error.value) ? 'list' : typeof error.value === 'string' ? 'str' : 'int';
      const file = options.files[0] ?? usualFiles[0]!;
      throw new ComposeError(`Top level object in './${file}' needs to be an object not '<class '${type}'>'.`);
    }
    if (/^(?:invalid (?:containerPort|hostPort|IP|proto|ranges)|no port specified)/.test(message)) {
      const why = 'contains an invalid type, it should be a number, or an object';
      throw new ComposeError(
        `The Compose file './${options.files[0] ?? usualFiles[0]}' is invalid because:\nservices.ports ${why}`,
      );
    }
    const base = /^cannot extend service .* in (.*): service "(.*)" not found/.exec(message);
    if (base) throw new ComposeError(`Cannot extend service '${base[2]}' in ${base[1]}: Service not found`);
    const missing = /^open (.*): no such file or directory$/.exec(message)?.[1];
    if (message.startsWith('no configuration file')) throw new ComposeError(noFile);
    if (missing === undefined) throw new ComposeError(message);
    const given = options.files.find((name) => missing.endsWith(name.replace(/^\.\//, '')));
    throw new ComposeError(`.FileNotFoundError: [Errno 2] No such file or directory: './${given ?? missing}'`);
  }
}

/**
 * Loads the project that a command line selects. `outer` holds the options before the command, `given` those after it.
 */
export const projectOf = (
  process: HostProcess,
  outer: Arguments,
  { operands }: ComposeCommand,
  given: Arguments,
): Promise<OldProject> =>
  readProject(process, {
    files: outer.all('file'),
    name: outer.value('project-name'),
    folder: outer.value('project-directory'),
    envFiles: outer.all('env-file'),
    profiles: outer.all('profile'),
    named: operands === 'service' ? given.words.map((word) => word.split('=')[0]!) : given.words.slice(0, 1),
  });
