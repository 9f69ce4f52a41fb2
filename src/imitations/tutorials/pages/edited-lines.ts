import { singleQuoted } from '../../../formats/words';

/** The start of the note that the shell prints when it replaces an editor command. */
export const noEditor = '# The shell has no editor';

/** Matches a command that opens one file in an editor. */
const editor = /^\s*(sudo +)?(?:(?:vim?|nano) +([\w./~$-]+)|crontab -e)\s*(?:#.*)?$/;
/** Matches the vi commands that save a file and quit. */
const saving = /^\s*:(?:wq|x)!?\s*$/;
/** Programs whose names mark the end of a file's text and the start of the tutorial's next command. */
const programs =
  'apt apt-get bash cat cd chmod chown cp crontab curl dnf docker docker-\\w+ echo eval exit export exportfs firewall-cmd git go grep head hostname\\w* ip ' +
  'kubectl ls make mkdir mount multipass mv mvn nano netstat node npm openssl ping pip3? ps python3? reboot rm scp sed service sh showmount ' +
  'sleep source ss ssh\\S* su sudo sysctl systemctl tail tar touch tree ufw vagrant vim? watch wget yum';
const command = new RegExp(
  `^(?:\\./|\\w+=\\$\\(|(?![\\s-]|[\\w-]+: ).*; do(?: |$)|(?:${programs.replaceAll(' ', '|')})(?: |$))`,
);
/** Matches the first line of a text that is probably a complete file, and not a fragment to add to one. */
const whole =
  /^(?:\{|---|#!|FROM (?!\S+ import)|services:|version:|global\s*$|global:|events *\{|user \S+;|worker_processes |\[Unit\]|<!doctype |<html)/im;

/** Matches files that an editor mustn't overwrite, because the simulated machines need their existing lines. */
const ofMachine = /^\/etc\/(?:fstab|hosts)$/;
/** Matches an ellipsis line, which stands for lines that the author left out. */
const gap = /^[\s#]*(?:\.{3,}|\u2026+)\s*$/m;

/** Matches a command that reads typed input up to Ctrl-D. */
const reading = /^\s*(?:sudo +)?(?:docker (?:config|secret) create [^|<;&]* -|cat *>>? *[\w./~$-]+)\s*$/;
/** `talking` matches a command that sends typed lines to a server, and `spoken` matches such a line. */
const talking = /^\s*(?:sudo +)?(?:docker (?:exec|run) [^|<;&]* )?(?:nc|telnet) [\w.-]+ \d+\s*$/;
const spoken =
  /^(?:(?:AUTH|DECR|DEL|EXISTS|EXPIRE|GET|HEAD|INCR|INFO|KEYS|SET|TTL)\b(?!=| [-+])|(?:PING|QUIT|stats|version)$)/i;
const ctrlD = /^\s*(?:\^D|\W*(?:press )?ctrl ?[+-] ?d\b.*)$/i;

/** Returns the number of lines before the first one that matches, or all of them if none does. */
const endOf = (lines: readonly string[], ends: RegExp): number =>
  [...lines, undefined].findIndex((line) => line === undefined || ends.test(line));

/** Drops trailing comments, which belong to the next command. */
const withoutLastComments = (lines: readonly string[]): readonly string[] =>
  lines.slice(0, lines.findLastIndex((line) => !/^\s*(?:#|$)/.test(line)) + 1);

/**
 * Replaces an editor command with one that writes the lines that follow it in the tutorial. Returns that command and
 * the number of lines used, or undefined if the line opens no editor or no text follows.
 */
export function replaceEditorCommand(
  page: readonly string[],
  at: number,
): readonly [line: string, count: number] | undefined {
  const [opened, sudo = '', file = 'the crontab'] = editor.exec(page[at]!) ?? [];
  if (opened === undefined) return undefined;
  const rest = page.slice(at + 1);
  const isSaved = endOf(rest, saving) < endOf(rest, editor);
  const typed = rest.slice(0, endOf(rest, isSaved ? saving : command));
  const lines = withoutLastComments(typed);
  // Without a `:wq`, the lines of a script can't be told apart from the commands after it.
  if (lines.length === 0 || (!isSaved && /^#!/m.test(lines.join('\n')))) return undefined;
  // JSON has no comments, so `#` lines are the author's notes and aren't written.
  const text = lines.map((line) => (file.endsWith('.json') && /^\s*#/.test(line) ? '' : line)).join('\n');
  const write = (flag = '') => `${sudo}tee ${flag}${file} > /dev/null <<< ${singleQuoted(text)}`;
  const start = file.endsWith('.service') && /^(ExecStart=[^|&\\\n]+?)(?: +#.*)?(?:\n#.*)*$/.exec(text)?.[1];
  const unknown = `echo ${singleQuoted(`# ${file} stays as it is: the page doesn't say where its lines belong`)} >&2`;
  const line =
    file === 'the crontab'
      ? `{ ${sudo}crontab -l 2> /dev/null; echo ${singleQuoted(text)}; } | ${sudo}crontab -`
      : start
        ? `${sudo}sed -i ${singleQuoted(`s|^ExecStart=.*|${start}|`)} ${file}`
        : /^\/etc\/(?:exports|fstab|hosts|sysctl\.conf)$/.test(file)
          ? write('-a ')
          : whole.test(lines.find((one) => !/^\s*(?:#(?!!)|$)/.test(one))!) || file === '/etc/hostname'
            ? write()
            : `if [ -s ${file} ]; then ${unknown}; else ${write()}; fi`;
  const count = isSaved ? typed.length + 1 : lines.length;
  const note = `echo ${singleQuoted(`${noEditor}: it takes the next ${count === 1 ? 'line' : `${count} lines`} for ${file}`)} >&2`;
  // Pad with newlines so that later lines keep their line numbers.
  return [`${note}; ${line}${'\n'.repeat(count - lines.length + 1)}`, count];
}

/** Returns the file that a line opens in an editor. */
export const fileOpenedInEditor = (line: string): string | undefined => editor.exec(line)?.[2];

/** Returns a command that replaces an editor by writing the text that the tutorial shows for the file afterwards. */
export function writeShownFileCommand(line: string, text: string): string | undefined {
  const [, sudo = '', file = ''] = editor.exec(line)!;
  if (ofMachine.test(file) || gap.test(text)) return replaceEditorCommand([line, ...text.split('\n'), ':wq'], 0)?.[0];
  const note = `echo ${singleQuoted(`${noEditor}: it writes what the page shows of ${file}`)} >&2`;
  return `${note}; ${sudo}tee ${file} > /dev/null <<< ${singleQuoted(text.trimEnd())}`;
}

/**
 * Passes the following lines as input to a command that reads typed text, up to Ctrl-D or the next command. Returns the
 * new command and the number of lines used.
 */
export function feedFollowingLines(
  page: readonly string[],
  at: number,
): readonly [line: string, count: number] | undefined {
  if (talking.test(page[at]!)) {
    const isSaid = (line: string) => spoken.test(line) || line.startsWith('Host: ');
    const later = page.slice(at + 1);
    const end = [...later, '-'].findIndex((line) => !isSaid(line) && !/^\s*(?:#|$)/.test(line));
    const count = later.slice(0, end).findLastIndex(isSaid) + 1;
    const said = later.slice(0, count).filter(isSaid);
    // An empty line ends an HTTP request.
    const text = singleQuoted(`${said.join('\n')}\n`) + '\n'.repeat(count - said.length);
    return count > 0 ? [`${page[at]} <<< ${text}`, count] : undefined;
  }
  if (!reading.test(page[at]!)) return undefined;
  const rest = page.slice(at + 1);
  const pressed = endOf(rest, ctrlD);
  const isEnded = pressed < endOf(rest, reading);
  const lines = withoutLastComments(rest.slice(0, isEnded ? pressed : endOf(rest, command)));
  if (lines.length === 0) return undefined;
  const count = isEnded ? pressed + 1 : lines.length;
  return [`${page[at]} <<< ${singleQuoted(lines.join('\n'))}${'\n'.repeat(count - lines.length + 1)}`, count];
}
