import { millisecond } from '../../../simulation/runtime';
import type { Process, Program } from '../../../simulation/unix';
import { TextQueue } from '../../../simulation/unix/pipe';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { sayGuess } from '../notes';
import { noEditor } from '../pages/edited-lines';
import {
  clientQuitCommand,
  ctrlC,
  databaseClientName,
  databaseStatement,
  detachKeys,
  insteadMark,
  typedVariable,
} from '../pages/typed-lines';
import { ctrlCDelay, dockerExecPrefix } from './ctrl-c';
import { pauseAtContainerPrompt } from './pauses';

/** Matches the end of a prompt, after which a program waits for a line of input. */
const prompt = /(?:[#$%>]|password(?: for user \S+)?:) ?$|(?:^|\n)\.\.\. $/i;
/** Matches an installer's yes/no question, which a tutorial's reader answers with yes. */
const question = /\[y\/n\]:? $/i;
/** The time that a reader needs to see that no more output follows a prompt. */
const glance = 100 * millisecond;

/** Returns true for a `docker exec` or `docker run` that asks for a terminal. */
const wantsTerminal = (argv: readonly string[]): boolean =>
  /^docker (?:(?:-[Hc]|--host|--context)[ =]\S+ )?(?:container )?(?:exec|run) (?:.* )?(?:-q?(?:it|ti)|-t|--tty) /.test(
    argv.join(' '),
  );

/**
 * Returns the password of a MySQL or MariaDB container, if `docker exec` or a typed line starts a client that will
 * prompt for it. Otherwise returns ''.
 */
function* givenPassword(program: Program, process: Process, lines: readonly string[]): Run<string> {
  const command = process.argv.join(' ');
  // Mask the spaces inside arguments such as placeholders, so that the arguments can be counted.
  const [start] = dockerExecPrefix.exec(process.argv.map((word) => word.replaceAll(' ', '_')).join(' ')) ?? [];
  const exec = start && process.argv.slice(0, start.trim().split(' ').length);
  const asks = [command, ...lines].find((line) => /\b(?:mariadb|mysql) (?:.* )?(?:-p|--password)(?: |$)/.test(line));
  if (!exec || !asks) return '';
  const user = /\b(?:mariadb|mysql) (?:.* )?(?:-u ?|--user[ =])(\S+)/.exec(asks)?.[1] ?? 'root';
  const name = user === 'root' ? 'ROOT_PASSWORD' : 'PASSWORD';
  const script = `echo "$MYSQL_${name}$MARIADB_${name}"; cat $MYSQL_${name}_FILE $MARIADB_${name}_FILE /dev/null`;
  const argv = [...exec.slice(0, exec.indexOf('exec') + 1), exec.at(-1)!, 'sh', '-c', script];
  let password = '';
  // Discard errors here, because the real command reports them.
  const stderr = () => {};
  const status = yield* finish(program, derive(process, { argv, stdout: (text) => (password += text), stderr }));
  return status === 0 ? password.trim() : '';
}

/** Returns the POSTGRES_PASSWORD that the tutorial sets, if one of the commands starts `psql`. */
const passwordOfPage = (page: () => string, commands: readonly string[]): string =>
  (commands.some((line) => /\bpsql\b/.test(line)) && /POSTGRES_PASSWORD(?:=|: *)["']?([^\s"'$]+)/.exec(page())?.[1]) ||
  '';

/** Types a tutorial's lines into an interactive command, one at each prompt. Presses Ctrl-C if no prompt comes back. */
export const withTypedInput = (program: Program, page: () => string): Program =>
  function* (process) {
    const { env, sim } = process;
    const typed = env.get(typedVariable);
    // Compose gives a container a terminal only if its own output is a terminal.
    const isCompose = typed !== undefined && /^docker[ -]compose /.test(process.argv.join(' '));
    const isTerminal = (descriptor: number) =>
      descriptor === 0 || (isCompose && descriptor === 1) || (process.isTerminal?.(descriptor) ?? false);
    if (typed === undefined)
      return yield* finish(program, wantsTerminal(process.argv) ? derive(process, { isTerminal }) : process);
    const lines = typed
      .replace(detachKeys, '')
      .split('\n')
      .filter((line) => !/^\s*#/.test(line) && !ctrlC.test(line));
    const lastKeys = typed.endsWith(detachKeys) ? detachKeys : '\x04';
    const password =
      (yield* givenPassword(program, process, lines)) || passwordOfPage(page, [process.argv.join(' '), ...lines]);
    const stdin = new TextQueue();
    const isOwn = databaseClientName.test(process.argv[0]!);
    let isSecret = false;
    // Sends keys to the program. A client that runs directly on the machine has no container terminal, so echo the keys
    // and convert the line endings here.
    const press = (keys: string): void => {
      if (!isOwn) stdin.write(keys);
      else if (!keys.endsWith('\r')) stdin.end();
      else {
        const line = keys.replace('\r', '\n');
        if (!isSecret) process.stdout(line);
        stdin.write(line);
      }
    };
    let timer: { cancel(): void } | undefined;
    /**
     * The number of Ctrl-C presses since the last typed line. A program in a loop may catch a single press, so the
     * second is quickly followed by a third.
     */
    let presses = 0;
    const soon = (delay: number, keys: () => string): void => {
      timer?.cancel();
      timer = sim.after(delay, () => {
        const pressed = keys();
        presses = pressed === '\x03' ? presses + 1 : 0;
        soon(presses === 2 ? glance : ctrlCDelay * millisecond, () => '\x03');
        press(pressed);
      });
    };
    let isAtPrompt = false;
    let last = '';
    /**
     * Buffers and hides the terminal's echo of the command that is typed in place of an editor, until that command
     * prints its note.
     */
    let hidden: string | undefined;
    const nextKeys = (): string => {
      if (lines.length === 0) {
        last = '';
        return lastKeys;
      }
      const [line = '', instead] = lines.shift()!.split(insteadMark);
      last = line;
      if (instead !== undefined) {
        process.stdout(`${line}\n`);
        hidden = '';
      }
      return `${instead ?? line}\r`;
    };
    const visible = (text: string): string => {
      if (hidden === undefined) return text;
      const all = hidden + text;
      const end = all.indexOf(`\n${noEditor}`);
      hidden = end < 0 ? all : undefined;
      return end < 0 ? '' : all.slice(end + 1);
    };
    const watched =
      (write: (text: string) => void) =>
      (text: string): void => {
        write(visible(text.replaceAll('\r', '')));
        const wasAtPrompt = isAtPrompt;
        isAtPrompt = prompt.test(text) || question.test(text);
        isSecret = /password(?: for user \S+)?:/i.test(text);
        // Skip empty lines, unless they end a block at a `...` prompt.
        while (isAtPrompt && !text.endsWith('... ') && lines[0]?.trim() === '') lines.shift();
        // Type the database password, because tutorials don't show the one that their author typed.
        const [next = 'exit'] = lines;
        if (
          isSecret &&
          password &&
          (databaseStatement.test(next) || clientQuitCommand.test(next) || next.endsWith(';'))
        ) {
          sayGuess(process, '# The page shows no password: the shell types the one that the container was given\n');
          lines.unshift(password);
        }
        if (question.test(text) && !/^\s*(?:y|yes|n|no)\s*$/i.test(next)) lines.unshift('y');
        if (isAtPrompt) soon(glance + pauseAtContainerPrompt(last.trim()) * millisecond, nextKeys);
        else if (wasAtPrompt) soon(ctrlCDelay * millisecond, () => '\x03');
      };
    const own = isOwn && { stderr: watched(process.stderr), isTerminal: () => true };
    // A shell that is already running only shows its prompt after Enter.
    if (process.argv.includes('attach')) soon(10 * glance, () => '\r');
    try {
      const status = yield* finish(
        program,
        derive(process, { stdin, stdout: watched(process.stdout), isTerminal, terminal: undefined, ...own }),
      );
      if (hidden) process.stdout(hidden);
      const left = lines.filter((line) => line.trim() !== '' && !clientQuitCommand.test(line.trim()));
      if (status !== 0 && last === '' && left.length > 0)
        process.stderr(
          `# The command gave no prompt, so the lines for it didn't run, from: ${left[0]!.split(insteadMark)[0]!.trim()}\n`,
        );
      return status;
    } finally {
      timer?.cancel();
      stdin.end();
    }
  };
