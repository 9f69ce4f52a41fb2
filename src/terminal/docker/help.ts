import type { Command, Flag } from './command';
import { isCommon } from './command';
import type { EngineKind } from './engine-kind';
import { isShownInHelp } from './engine-kind';
import { longTexts } from './tree/long-texts';
import { commonCommands } from './tree/top-level';
import { commandLine, usageLine } from './usage';

export interface HelpOptions {
  readonly engine: EngineKind;
  /** The terminal's width in columns. */
  readonly width: number;
  /** The CLI's settings folder, which replaces `$CONFIG` in help texts. */
  readonly configFolder: string;
  /** The commands that plugins add to docker. */
  readonly plugins?: readonly Command[];
}

const guides = 'Guides by the makers of Docker: https://docs.docker.com/go/guides/';

/** Returns the text that `--help` prints for a command. */
export function helpText(command: Command, options: HelpOptions): string {
  const root = command.path === '';
  const parts = [`Usage:  ${command.commands.length > 0 ? groupLine(command) : usageLine(command)}`, about(command)];
  if (command.path.startsWith('manifest')) parts.push(experimental(command));
  if (command.alsoKnownAs) parts.push(`Aliases:\n  ${command.alsoKnownAs}`);
  const flags = command.flags
    .filter((flag) => !flag.hidden && isShownInHelp(flag.needs, options.engine))
    .map((flag) => ({ ...flag, usage: flag.usage.replaceAll('$CONFIG', options.configFolder) }));
  if (!root && flags.length > 0) parts.push(`Options:\n${flagUsages(flags, options.width)}`);
  parts.push(...sections(command, options.engine, root ? (options.plugins ?? []) : []));
  if (root) parts.push(`Global Options:\n${flagUsages(flags, options.width)}`);
  if (command.commands.length > 0) {
    parts.push(`Run '${commandLine(command)} COMMAND --help' for more information on a command.`);
  }
  if (root) parts.push(guides);
  return `${parts.join('\n\n')}\n`;
}

function groupLine(group: Command): string {
  return `${commandLine(group)}${group.flags.some(({ hidden }) => !hidden) ? ' [OPTIONS]' : ''} COMMAND`;
}

function about({ path, short, alsoKnownAs }: Command): string {
  // A short form such as `docker run` has the same description as its long form, `docker container run`.
  return longTexts[path] ?? (alsoKnownAs && longTexts[alsoKnownAs.split(', ')[0]!.slice('docker '.length)]) ?? short;
}

function experimental(command: Command): string {
  return `EXPERIMENTAL:
  ${commandLine(command)} may change or go away in a later release.`;
}

function sections(group: Command, engine: EngineKind, plugins: readonly Command[]): string[] {
  const shown = group.commands.filter((one) => !one.hidden && isShownInHelp(one.needs, engine));
  const groups = shown.filter((one) => one.commands.length > 0);
  const root = group.path === '';
  const isSwarm = (one: Command) => one.path === 'swarm' || one.needs.swarm !== undefined;
  const common = root ? commonCommands.map((name) => shown.find((one) => one.name === name)!) : [];
  const plain = shown.filter((one) => one.commands.length === 0 && !(root && isCommon(one)));
  const width = Math.max(11, ...group.commands.map(({ name }) => name.length));
  const list = (title: string, commands: readonly Command[]) =>
    commands.length === 0
      ? []
      : [`${title}:\n${commands.map((one) => `  ${one.name.padEnd(width)} ${one.short}`).join('\n')}`];
  return [
    ...list('Common Commands', common),
    ...list(
      'Management Commands',
      [...groups.filter((one) => !isSwarm(one)), ...plugins.map((one) => ({ ...one, name: `${one.name}*` }))].sort(
        (a, b) => (a.name < b.name ? -1 : 1),
      ),
    ),
    ...list('Swarm Commands', groups.filter(isSwarm)),
    ...list('Commands', plain),
  ];
}

/** Formats the list of flags for `--help`, wrapping their descriptions. */
function flagUsages(flags: readonly Flag[], width: number): string {
  const heads = flags.map(({ short, name, type, usage }) => {
    const dashes = short === undefined ? `      --${name}` : `  -${short}, --${name}`;
    // A backquoted word in the description names the flag's value, even if the flag takes no value.
    const value = /`([^`]*)`/.exec(usage)?.[1] ?? type;
    return value === undefined ? dashes : `${dashes} ${value}`;
  });
  const column = Math.max(...heads.map((head) => head.length)) + 3;
  const lines = flags.map(
    ({ usage }, place) => heads[place]!.padEnd(column) + wrapped(usage.replace(/`([^`]*)`/, '$1'), column, width - 1),
  );
  return lines.join('\n').trimEnd();
}

/**
 * The minimum width for wrapping help text, and the number of columns that a line may overflow to avoid a short last
 * line.
 */
const narrowest = 24;
const slop = 5;

/** Wraps a text to `width`, indenting all lines but the first. */
function wrapped(text: string, column: number, width: number): string {
  let indent = column;
  let before = '';
  if (width - indent < narrowest) {
    indent = 16;
    before = `\n${' '.repeat(indent)}`;
    if (width - indent < narrowest) return text.replaceAll('\n', before);
  }
  const lines: string[] = [];
  let rest = text;
  do {
    const [line, next] = firstLine(rest, width - indent - slop);
    lines.push(...line.split('\n'));
    rest = next;
  } while (rest !== '');
  return before + lines.join(`\n${' '.repeat(indent)}`);
}

function firstLine(text: string, length: number): readonly [string, string] {
  if (length + slop > text.length) return [text, ''];
  const start = text.slice(0, length);
  const blank = Math.max(start.lastIndexOf(' '), start.lastIndexOf('\t'), start.lastIndexOf('\n'));
  if (blank <= 0) return [text, ''];
  const newLine = start.lastIndexOf('\n');
  const end = newLine > 0 ? newLine : blank;
  return [text.slice(0, end), text.slice(end + 1)];
}
