// Decides by a command line's words whether its program ends soon, does a job, or is one of the simulation's.

import type { Program } from '../../unix';
import { isSimulated, toolName } from '../../unix';
import { normalizePath } from '../../unix/files/file-system';
import { asksVersion } from '../../unix/programs/versions';
import { serverHelper } from '../images/catalogue/programs';
import type { Behaviour, ImageDefinition } from '../images/definition';
import { applications, askGuests } from '../installed-guests';

export const aboutItself = new Set(['--version', '--help', 'version']);
/** Whether a program is to do a line of code, or to show its version or help: then it ends, and isn't a server. */
export function endsSoon([name = '', first = '', ...others]: readonly string[]): boolean {
  const [program, argv] = [toolName(name), [name, first, ...others]];
  const flags = askGuests(({ shortFlags }) => shortFlags && Object.hasOwn(shortFlags, program) && shortFlags[program]);
  if (flags && [first, ...others].some((word) => flags.test(word))) return true;
  return applications()?.endsSoon(argv) || aboutItself.has(first) || asksVersion(argv);
}

/** The program for a command line that the image's `outputs` answer, as `registry --version`. */
export function describedOutput({ outputs = {} }: ImageDefinition, argv: readonly string[]): Program | undefined {
  if (argv.length !== 2) return undefined;
  for (const [line, text] of Object.entries(outputs)) {
    const [names = [], words = []] = line.split(' ').map((part) => part.split('|'));
    if (!names.includes(toolName(argv[0]!)) || !words.includes(argv[1]!)) continue;
    const [out = '', errors] = text.split('{{stderr}}');
    return ({ stdout, stderr }) => {
      if (out) stdout(out);
      if (errors) stderr(errors);
      return 0;
    };
  }
  return undefined;
}

const builders = /^(?:bundle|cargo|composer|dotnet|go|gradlew?|make|mvnw?|npm|pip3?|pipenv|pnpm|poetry|uv|yarn)$/;
const jobs =
  /^(?:add|audit|build|ci|clean|compile|create-project|download|dump-autoload|fetch|get|i|install|lint|mod|package|publish|remove|require|restore|sync|test|uninstall|update|upgrade|vet)$/;

/** Whether a package manager or build tool installs, builds or tests something, and ends. `npm start` runs a server. */
export function isJob([name = '', ...words]: readonly string[], definition: ImageDefinition): boolean {
  if (applications()?.installs([name, ...words])) return true;
  if (definition.anyTool && jobs.test(name) && !isUsualProgram(name, definition)) return true;
  // Maven and Gradle take several goals: `mvn clean spring-boot:run`.
  if (
    /(?:mvn|gradle)w?$/.test(name) &&
    words.some((word) => /:(?:run|dev|start|java)$|^(?:boot|quarkus|app|jetty)(?:Run|Dev)$|^run$/.test(word))
  )
    return false;
  const [first = '', second = ''] = words.filter((word) => !word.startsWith('-'));
  return builders.test(toolName(name)) && jobs.test(/^run(?:-script)?$/.test(first) ? second : first);
}

/** A command of a server's program that does one piece of work, which isn't simulated. */
export const chore: Behaviour = { onTerm: 0 };
const chores =
  /^(?:build|cert|crypto|db|(?:ex|im)port(?::.+)?|garbage-collect|generate|init|keygen|migrat(?:e|ions?)|register|sql|--run-once|--stop-after-init)$/;

/** Whether the program of a described server gets such a command, as in `kong migrations bootstrap`, and so starts no server. */
export function isChore(all: readonly string[], { behaviour, entrypoint, servers, unknown }: ImageDefinition): boolean {
  if (unknown || servers || behaviour.runsFor !== undefined) return false;
  const argv = all.filter((word, at) => at === 0 || word !== entrypoint?.[at]);
  if (argv.slice(1).some((word) => /^(?:agent|run|serve|server|start)$/.test(word))) return false;
  // A word behind a flag may be its value.
  return argv.some(
    (word, at) => chores.test(word) && (at < 2 || word.startsWith('--') || (at === 2 && !/^-/.test(argv[1]!))),
  );
}

/** Words that images take for a command of their own at least as often as for the program of that name. */
export const ownCommands = new Set([
  'cron',
  'host',
  'install',
  'join',
  'mount',
  'split',
  'test',
  'time',
  'top',
  'watch',
  'who',
]);

/** Whether a word means a simulated program: `/whoami` and `/app/test` are programs of the image itself. */
export function isUsualProgram(command: string, { unknown, workingDir = '/' }: ImageDefinition): boolean {
  if (!isSimulated(command) && (unknown || toolName(command) !== 'docker-compose')) return false;
  // Nobody knows in which folder an unknown image starts.
  const folder = unknown ? '/unknown' : workingDir;
  if (command.includes('/')) return /^(?:\/usr(?:\/local)?)?\/s?bin\/[^/]+$/.test(normalizePath(command, folder));
  return !unknown || !ownCommands.has(command);
}

/** Whether a command names such a tool, and its image has it. */
export const isHelperOf = ({ tools = [] }: ImageDefinition, command: string): boolean =>
  serverHelper.test(toolName(command)) && tools.includes(toolName(command));
