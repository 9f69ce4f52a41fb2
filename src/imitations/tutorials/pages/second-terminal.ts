// A page may start a server in front, and ask it in the next lines. Its reader opens a second terminal for those.

const composeUp =
  /^(?:sudo +)?docker[ -]compose (?:\S+ )*?up\b(?!.* (?:-[a-z]*d\b|--(?:abort|detach|exit|no-start|wait)))/;
const run = /^(?:sudo +)?docker (?:container )?run (?!(?:.* )?(?:-[iqtP]*d[iqtpP]*|--detach)\b)/;
const program = /^(?:node|python3?) (?:-m http\.server\b|[\w./-]+\.(?:[cm]?js|py)\b)/;

/** Commands that ask a server of this machine. */
const request = /^(?:curl|wget) .*\b(?:localhost|127\.0\.0\.1|0\.0\.0\.0)\b/;
/** Commands that leave all containers as they are. */
const look =
  /^(?:sudo +)?(?:cat|curl|echo|ls|netstat|ping|sleep|ss|wget|docker (?:container )?(?:exec|inspect|logs|ls|port|ps|stats|top)|docker \w+ (?:inspect|ls)|docker[ -]compose (?:\S+ )*?(?:exec|logs|port|ps|top))\b/;

/** Whether a command fails unless the command `first` goes on. */
function needs(first: string, command: string): boolean {
  if (request.test(command)) return !run.test(first) || / (?:-[it]*[pP]|--publish|--net(?:work)?[ =]host)/.test(first);
  const isInside = /^(?:sudo +)?docker\S* (?:\S+ )*?(?:exec|port|top) /.test(command);
  const name = / --name[ =](\S+)/.exec(first)?.[1];
  return isInside && (composeUp.test(first) || (name !== undefined && command.split(/\s+/).includes(name)));
}

/** Whether a command keeps its terminal while the next ones need it. `commandAt` gives those, with none for an empty line. */
export function keepsTerminal(first: string, commandAt: (offset: number) => string | undefined): boolean {
  if (/[|;&<>]/.test(first) || ![composeUp, run, program].some((kind) => kind.test(first))) return false;
  for (let offset = 1, next = commandAt(1); next !== undefined; next = commandAt(++offset)) {
    if (needs(first, next)) return true;
    if (next !== '' && !look.test(next)) break;
  }
  return false;
}

/** Whether the reader ends the command in the first terminal before another one. One that ends containers may do that itself. */
export const endsLooking = (command: string): boolean =>
  command !== '' && !look.test(command) && !/\bdocker\S* (?:\S+ )*?(?:down|kill|restart|rm|stop)\b/.test(command);

const note = '# The next commands need that one running: they go to a second terminal';

/** A command that goes on beside the next ones. Its reader watches its start. */
export const inFirstTerminal = (command: string): string =>
  `${command} & SWARMSCOPE_FIRST=$!; sleep 30; ! kill -0 $! 2> /dev/null || echo '${note}' >&2`;

/** Ends that command. Containers have ten seconds for it. */
export const afterLooking = 'kill $SWARMSCOPE_FIRST 2> /dev/null && sleep 11; ';
