// Handles tutorials that start a server in the foreground and then send it requests. A reader would open a second
// terminal for those.

const composeUp =
  /^(?:sudo +)?docker[ -]compose (?:\S+ )*?up\b(?!.* (?:-[a-z]*d\b|--(?:abort|detach|exit|no-start|wait)))/;
const run = /^(?:sudo +)?docker (?:container )?run (?!(?:.* )?(?:-[iqtP]*d[iqtpP]*|--detach)\b)/;
const program = /^(?:node|python3?) (?:-m http\.server\b|[\w./-]+\.(?:[cm]?js|py)\b)/;

/** Matches a request to a server on the local machine. */
const request = /^(?:curl|wget) .*\b(?:localhost|127\.0\.0\.1|0\.0\.0\.0)\b/;
/** Matches commands that don't change any container. */
const look =
  /^(?:sudo +)?(?:cat|curl|echo|ls|netstat|ping|sleep|ss|wget|docker (?:container )?(?:exec|inspect|logs|ls|port|ps|stats|top)|docker \w+ (?:inspect|ls)|docker[ -]compose (?:\S+ )*?(?:exec|logs|port|ps|top))\b/;

/** Returns true if `command` would fail unless `first` is still running. */
function needs(first: string, command: string): boolean {
  if (request.test(command)) return !run.test(first) || / (?:-[it]*[pP]|--publish|--net(?:work)?[ =]host)/.test(first);
  const isInside = /^(?:sudo +)?docker\S* (?:\S+ )*?(?:exec|port|top) /.test(command);
  const name = / --name[ =](\S+)/.exec(first)?.[1];
  return isInside && (composeUp.test(first) || (name !== undefined && command.split(/\s+/).includes(name)));
}

/**
 * Returns true if a command stays in the foreground while later commands need it. `commandAt` returns those by offset,
 * with '' for an empty line.
 */
export function keepsTerminal(first: string, commandAt: (offset: number) => string | undefined): boolean {
  if (/[|;&<>]/.test(first) || ![composeUp, run, program].some((kind) => kind.test(first))) return false;
  for (let offset = 1, next = commandAt(1); next !== undefined; next = commandAt(++offset)) {
    if (needs(first, next)) return true;
    if (next !== '' && !look.test(next)) break;
  }
  return false;
}

/**
 * Returns true if a tutorial's reader would stop the foreground server in the first terminal before running this
 * command. A command that stops containers may stop it itself.
 */
export const endsFirstTerminal = (command: string): boolean =>
  command !== '' && !look.test(command) && !/\bdocker\S* (?:\S+ )*?(?:down|kill|restart|rm|stop)\b/.test(command);

const note = '# The next commands need that one running: they go to a second terminal';

/** Rewrites a command to run in the background, and waits 30 seconds, as a reader watches it start. */
export const inFirstTerminal = (command: string): string =>
  `${command} & SWARMSCOPE_FIRST=$!; sleep 30; ! kill -0 $! 2> /dev/null || echo '${note}' >&2`;

/** Shell code that stops the first terminal's command, and waits out the ten seconds that containers get to exit. */
export const stopFirstTerminal = 'kill $SWARMSCOPE_FIRST 2> /dev/null && sleep 11; ';
