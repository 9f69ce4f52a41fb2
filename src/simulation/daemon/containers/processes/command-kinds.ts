// Classifies a container's command: short-lived, a build job, a server's one-off subcommand or a simulated program.

import type { Program } from '../../../unix';
import { isSimulated, toolName } from '../../../unix';
import { normalizePath } from '../../../unix/files/file-system';
import { asksVersion } from '../../../unix/programs/versions';
import { serverHelper } from '../../images/catalogue/programs';
import type { Behaviour, ImageDefinition } from '../../images/definition';
import { applications, askGuests } from '../../installed-guests';

/** Arguments that make a program print its version or help, and exit. */
export const infoArguments = new Set(['--version', '--help', 'version']);
/** Returns true if a command runs one line of code or prints its version or help, and so exits instead of serving. */
export function isShortLived([name = '', first = '', ...others]: readonly string[]): boolean {
  const [program, argv] = [toolName(name), [name, first, ...others]];
  const flags = askGuests(({ shortFlags }) => shortFlags && Object.hasOwn(shortFlags, program) && shortFlags[program]);
  if (flags && [first, ...others].some((word) => flags.test(word))) return true;
  return applications()?.endsSoon(argv) || infoArguments.has(first) || asksVersion(argv);
}

/** Returns a program that prints the image's `outputs` entry for a command line, such as `registry --version`. */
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

/**
 * Returns true if a package manager or build tool installs, builds or tests and then exits. `npm start` runs a server
 * instead.
 */
export function isJob([name = '', ...words]: readonly string[], definition: ImageDefinition): boolean {
  if (applications()?.installs([name, ...words])) return true;
  if (definition.anyTool && jobs.test(name) && !isSimulatedProgram(name, definition)) return true;
  // Maven and Gradle accept several goals, and any of them may start a server: `mvn clean spring-boot:run`.
  if (
    /(?:mvn|gradle)w?$/.test(name) &&
    words.some((word) => /:(?:run|dev|start|java)$|^(?:boot|quarkus|app|jetty)(?:Run|Dev)$|^run$/.test(word))
  )
    return false;
  const [first = '', second = ''] = words.filter((word) => !word.startsWith('-'));
  return builders.test(toolName(name)) && jobs.test(/^run(?:-script)?$/.test(first) ? second : first);
}

/** The behaviour of a server's one-off subcommand, whose work isn't simulated. */
export const adminCommand: Behaviour = { onTerm: 0 };
const adminSubcommands =
  /^(?:build|cert|crypto|db|(?:ex|im)port(?::.+)?|garbage-collect|generate|init|keygen|migrat(?:e|ions?)|register|sql|--run-once|--stop-after-init)$/;

/**
 * Returns true if a catalogue server gets a one-off subcommand, as in `kong migrations bootstrap`, and so doesn't start
 * serving.
 */
export function isAdminCommand(
  all: readonly string[],
  { behaviour, entrypoint, servers, unknown }: ImageDefinition,
): boolean {
  if (unknown || servers || behaviour.runsFor !== undefined) return false;
  const argv = all.filter((word, at) => at === 0 || word !== entrypoint?.[at]);
  if (argv.slice(1).some((word) => /^(?:agent|run|serve|server|start)$/.test(word))) return false;
  // An argument after a flag may be the flag's value rather than a subcommand.
  return argv.some(
    (word, at) =>
      adminSubcommands.test(word) && (at < 2 || word.startsWith('--') || (at === 2 && !/^-/.test(argv[1]!))),
  );
}

/** Names of Unix programs that are at least as likely to be meant as a subcommand of the image's own program. */
export const ambiguousCommands = new Set([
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

/** Returns true if a command names a simulated program. `/whoami` and `/app/test` are the image's own programs. */
export function isSimulatedProgram(command: string, { unknown, workingDir = '/' }: ImageDefinition): boolean {
  if (!isSimulated(command) && (unknown || toolName(command) !== 'docker-compose')) return false;
  // For an unknown image, resolve relative commands against a dummy working directory.
  const folder = unknown ? '/unknown' : workingDir;
  if (command.includes('/')) return /^(?:\/usr(?:\/local)?)?\/s?bin\/[^/]+$/.test(normalizePath(command, folder));
  return !unknown || !ambiguousCommands.has(command);
}

export const isHelperOf = ({ tools = [] }: ImageDefinition, command: string): boolean =>
  serverHelper.test(toolName(command)) && tools.includes(toolName(command));
