import { millisecond } from '../../../simulation/runtime';
import type { Process, Program } from '../../../simulation/unix';
import { TextQueue } from '../../../simulation/unix/pipe';
import type { Run } from '../../../simulation/unix/run-command';
import { derive, finish } from '../../../simulation/unix/run-command';
import { sayGuess } from '../notes';
import { noEditor } from '../pages/edited-lines';
import { client, ctrlC, detachKeys, insteadMark, quit, statement, typedVariable } from '../pages/typed-lines';
import { ctrlCDelay, inside } from './ctrl-c';
import { pauseWithin } from './pauses';

/** The end of what a program writes before it waits for a line. */
const prompt = /(?:[#$%>]|password(?: for user \S+)?:) ?$|(?:^|\n)\.\.\. $/i;
/** An installer's question, which a page's reader answers with yes. */
const question = /\[y\/n\]:? $/i;
/** Time in which a reader sees that nothing follows a prompt. */
const glance = 100 * millisecond;

/** Whether a command asks for the terminal that a page's reader sits at. */
const wantsTerminal = (argv: readonly string[]): boolean =>
  /^docker (?:(?:-[Hc]|--host|--context)[ =]\S+ )?(?:container )?(?:exec|run) (?:.* )?(?:-q?(?:it|ti)|-t|--tty) /.test(
    argv.join(' '),
  );

/** The password that a container of MySQL or MariaDB was given, where `docker exec` or a typed line opens a client that asks for it. */
function* givenPassword(program: Program, process: Process, lines: readonly string[]): Run<string> {
  const command = process.argv.join(' ');
  // A word may have spaces, as a placeholder does.
  const [start] = inside.exec(process.argv.map((word) => word.replaceAll(' ', '_')).join(' ')) ?? [];
  const exec = start && process.argv.slice(0, start.trim().split(' ').length);
  const asks = [command, ...lines].find((line) => /\b(?:mariadb|mysql) (?:.* )?(?:-p|--password)(?: |$)/.test(line));
  if (!exec || !asks) return '';
  const user = /\b(?:mariadb|mysql) (?:.* )?(?:-u ?|--user[ =])(\S+)/.exec(asks)?.[1] ?? 'root';
  const name = user === 'root' ? 'ROOT_PASSWORD' : 'PASSWORD';
  const script = `echo "$MYSQL_${name}$MARIADB_${name}"; cat $MYSQL_${name}_FILE $MARIADB_${name}_FILE /dev/null`;
  const argv = [...exec.slice(0, exec.indexOf('exec') + 1), exec.at(-1)!, 'sh', '-c', script];
  let password = '';
  // The command itself reports errors.
  const stderr = () => {};
  const status = yield* finish(program, derive(process, { argv, stdout: (text) => (password += text), stderr }));
  return status === 0 ? password.trim() : '';
}

/** The password that a page gives PostgreSQL, where it opens `psql`. */
const passwordOfPage = (page: () => string, commands: readonly string[]): string =>
  (commands.some((line) => /\bpsql\b/.test(line)) && /POSTGRES_PASSWORD(?:=|: *)["']?([^\s"'$]+)/.exec(page())?.[1]) ||
  '';

/** Types a page's lines into a command, each at its prompt. Where no prompt comes back, the reader presses Ctrl-C. */
export const withTypedInput = (program: Program, page: () => string): Program =>
  function* (process) {
    const { env, sim } = process;
    const typed = env.get(typedVariable);
    // Compose gives a container a terminal only where its own output goes to one.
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
    const isOwn = client.test(process.argv[0]!);
    let isSecret = false;
    // A client on the machine itself has no container's terminal, which shows the keys and makes lines of them.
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
    /** Ctrl-C presses since the last line. A program in a loop may catch one, so the second one is a double press. */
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
    /** The echo of the command in an editor's place, which ends at that command's remark. */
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
        // An empty line only counts where it ends a block.
        while (isAtPrompt && !text.endsWith('... ') && lines[0]?.trim() === '') lines.shift();
        // Pages don't show what their author typed there.
        const [next = 'exit'] = lines;
        if (isSecret && password && (statement.test(next) || quit.test(next) || next.endsWith(';'))) {
          sayGuess(process, '# The page shows no password: the shell types the one that the container was given\n');
          lines.unshift(password);
        }
        if (question.test(text) && !/^\s*(?:y|yes|n|no)\s*$/i.test(next)) lines.unshift('y');
        if (isAtPrompt) soon(glance + pauseWithin(last.trim()) * millisecond, nextKeys);
        else if (wasAtPrompt) soon(ctrlCDelay * millisecond, () => '\x03');
      };
    const own = isOwn && { stderr: watched(process.stderr), isTerminal: () => true };
    // A shell that runs already shows its prompt after Enter.
    if (process.argv.includes('attach')) soon(10 * glance, () => '\r');
    try {
      const status = yield* finish(
        program,
        derive(process, { stdin, stdout: watched(process.stdout), isTerminal, terminal: undefined, ...own }),
      );
      if (hidden) process.stdout(hidden);
      const left = lines.filter((line) => line.trim() !== '' && !quit.test(line.trim()));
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
