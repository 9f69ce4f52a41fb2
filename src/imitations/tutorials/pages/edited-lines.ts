import { singleQuoted } from '../../../formats/words';

/** The beginning of the shell's remark about an editor. */
export const noEditor = '# The shell has no editor';

/** A command that opens one file in an editor. */
const editor = /^\s*(sudo +)?(?:(?:vim?|nano) +([\w./~$-]+)|crontab -e)\s*(?:#.*)?$/;
/** Keys that save a file and leave the editor. */
const saving = /^\s*:(?:wq|x)!?\s*$/;
/** The first words of the commands that pages have behind a file. */
const programs =
  'apt apt-get bash cat cd chmod chown cp crontab curl dnf docker docker-\\w+ echo eval exit export exportfs firewall-cmd git go grep head hostname\\w* ip ' +
  'kubectl ls make mkdir mount multipass mv mvn nano netstat node npm openssl ping pip3? ps python3? reboot rm scp sed service sh showmount ' +
  'sleep source ss ssh\\S* su sudo sysctl systemctl tail tar touch tree ufw vagrant vim? watch wget yum';
const command = new RegExp(
  `^(?:\\./|\\w+=\\$\\(|(?![\\s-]|[\\w-]+: ).*; do(?: |$)|(?:${programs.replaceAll(' ', '|')})(?: |$))`,
);
/** The beginning of a text that is a whole file. */
const whole =
  /^(?:\{|---|#!|FROM (?!\S+ import)|services:|version:|global\s*$|global:|events *\{|user \S+;|worker_processes |\[Unit\]|<!doctype |<html)/im;

/** Files whose present lines the simulation's machines need. */
const ofMachine = /^\/etc\/(?:fstab|hosts)$/;
/** A line in the place of those that an author has left out. */
const gap = /^[\s#]*(?:\.{3,}|\u2026+)\s*$/m;

/** A command that reads what is typed, up to Ctrl-D. */
const reading = /^\s*(?:sudo +)?(?:docker (?:config|secret) create [^|<;&]* -|cat *>>? *[\w./~$-]+)\s*$/;
/** A command that sends typed lines to a server, and the first word of such a line. */
const talking = /^\s*(?:sudo +)?(?:docker (?:exec|run) [^|<;&]* )?(?:nc|telnet) [\w.-]+ \d+\s*$/;
const spoken =
  /^(?:(?:AUTH|DECR|DEL|EXISTS|EXPIRE|GET|HEAD|INCR|INFO|KEYS|SET|TTL)\b(?!=| [-+])|(?:PING|QUIT|stats|version)$)/i;
const ctrlD = /^\s*(?:\^D|\W*(?:press )?ctrl ?[+-] ?d\b.*)$/i;

/** The number of lines before the first one that fits a pattern; all where none does. */
const endOf = (lines: readonly string[], ends: RegExp): number =>
  [...lines, undefined].findIndex((line) => line === undefined || ends.test(line));

/** Comments at the end are about the next command. */
const withoutLastComments = (lines: readonly string[]): readonly string[] =>
  lines.slice(0, lines.findLastIndex((line) => !/^\s*(?:#|$)/.test(line)) + 1);

/**
 * A command that does what a reader does in the editor that a page's line opens, and the number of lines that the reader types there.
 * Undefined for other lines, and where the page has no text.
 */
export function editedBy(page: readonly string[], at: number): readonly [line: string, count: number] | undefined {
  const [opened, sudo = '', file = 'the crontab'] = editor.exec(page[at]!) ?? [];
  if (opened === undefined) return undefined;
  const rest = page.slice(at + 1);
  const isSaved = endOf(rest, saving) < endOf(rest, editor);
  const typed = rest.slice(0, endOf(rest, isSaved ? saving : command));
  const lines = withoutLastComments(typed);
  // The lines of a script look as those behind it do.
  if (lines.length === 0 || (!isSaved && /^#!/m.test(lines.join('\n')))) return undefined;
  // JSON has no comments, so those are the author's remarks.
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
  // All lines keep their numbers.
  return [`${note}; ${line}${'\n'.repeat(count - lines.length + 1)}`, count];
}

/** The file that a line opens in an editor. */
export const openedBy = (line: string): string | undefined => editor.exec(line)?.[2];

/** A command in the place of an editor, where the page shows the saved file afterwards. */
export function savedBy(line: string, text: string): string | undefined {
  const [, sudo = '', file = ''] = editor.exec(line)!;
  if (ofMachine.test(file) || gap.test(text)) return editedBy([line, ...text.split('\n'), ':wq'], 0)?.[0];
  const note = `echo ${singleQuoted(`${noEditor}: it writes what the page shows of ${file}`)} >&2`;
  return `${note}; ${sudo}tee ${file} > /dev/null <<< ${singleQuoted(text.trimEnd())}`;
}

/** As `editedBy`, for a command that reads the lines behind it. Ctrl-D or the next command ends them. */
export function readBy(page: readonly string[], at: number): readonly [line: string, count: number] | undefined {
  if (talking.test(page[at]!)) {
    const isSaid = (line: string) => spoken.test(line) || line.startsWith('Host: ');
    const later = page.slice(at + 1);
    const end = [...later, '-'].findIndex((line) => !isSaid(line) && !/^\s*(?:#|$)/.test(line));
    const count = later.slice(0, end).findLastIndex(isSaid) + 1;
    const said = later.slice(0, count).filter(isSaid);
    // An empty line ends a request of HTTP.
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
