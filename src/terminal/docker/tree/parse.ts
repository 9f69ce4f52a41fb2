import type { Command, Flag, FlagType, Needs } from '../command';

/**
 * The strings in this folder define the command tree, in this format:
 *
 *     service create {requirements} | operands | usage | description
 *       = the aliases that help lists
 *       +name of a shared set of flags
 *       -e --env list {requirements} | description
 *
 * The operand count is a number or a range such as `1+` or `0-1`. `verbatim` after it stops flag parsing at the first
 * operand. An unindented `+name` line defines a set of flags that several commands share. `\n` is a line break.
 */
const sharedUsage: Readonly<Record<string, string>> = {
  FORMAT: 'table, json, or a Go template; "table TEMPLATE" adds a heading',
  'FORMAT INSPECT': 'json, or a Go template',
};

interface Growing extends Omit<Command, 'flags' | 'commands'> {
  flags: Flag[];
  readonly commands: Growing[];
}

/** Parses command definitions into one tree, whose root has an empty path. */
export function parseTree(texts: readonly string[]): Command {
  const root: Growing = {
    name: 'docker',
    path: '',
    usage: '',
    short: '',
    aliases: [],
    flags: [],
    commands: [],
    operands: { least: 0, most: 0 },
    hidden: false,
    verbatim: false,
    needs: {},
  };
  const sets = new Map<string, Flag[]>();
  for (const text of texts) {
    let flags: Flag[] = [];
    let command: Growing | undefined;
    for (const line of text.split('\n')) {
      if (line === '') continue;
      if (line.startsWith('  = ')) Object.assign(command!, otherNames(command!, line.slice(4)));
      else if (line.startsWith('  +')) flags.push(...sets.get(line.slice(3))!);
      else if (line.startsWith('  ')) flags.push(parseFlag(line));
      else if (line.startsWith('+')) {
        flags = [];
        sets.set(line.slice(1), flags);
      } else {
        command = parseCommand(line);
        flags = command.flags;
        parentOf(root, command).commands.push(command);
      }
    }
  }
  sort(root);
  return root;
}

/** Parses flag definitions, one per line. */
export function parseFlags(text: string): Flag[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map(parseFlag);
}

function parentOf(root: Growing, { path }: Growing): Growing {
  return path
    .split(' ')
    .slice(0, -1)
    .reduce((at, name) => at.commands.find((one) => one.name === name)!, root);
}

function sort(command: Growing): void {
  const byName = (a: { readonly name: string }, b: { readonly name: string }) => (a.name < b.name ? -1 : 1);
  command.flags.sort(byName);
  command.commands.sort(byName);
  for (const one of command.commands) sort(one);
}

function parseCommand(line: string): Growing {
  const [head = '', operands = '', ...rest] = line.split(' | ');
  const { path, needs } = /^(?<path>[a-z -]+?)(?: \{(?<needs>[^}]*)\})?$/.exec(head)!.groups!;
  const [count = '', verbatim] = operands.trim().split(' ');
  const [, least = '0', more] = /^(\d*)(\+|-\d+)?$/.exec(count)!;
  return {
    name: path!.split(' ').at(-1)!,
    path: path!,
    usage: rest.slice(0, -1).join(' | ').replaceAll('\\n', '\n'),
    short: rest.at(-1)!,
    aliases: [],
    flags: [],
    commands: [],
    operands: {
      least: Number(least),
      most: more === '+' ? Number.POSITIVE_INFINITY : Number(more?.slice(1) ?? least),
    },
    hidden: needs === 'hidden',
    verbatim: verbatim !== undefined,
    needs: parseNeeds(needs),
  };
}

function otherNames({ name, path }: Growing, alsoKnownAs: string): Partial<Command> {
  const group = `docker ${path.slice(0, -name.length)}`;
  const aliases = alsoKnownAs
    .split(', ')
    .filter((one) => one.startsWith(group) && !one.slice(group.length).includes(' '))
    .map((one) => one.slice(group.length))
    .filter((one) => one !== name);
  return { alsoKnownAs, aliases };
}

function parseFlag(line: string): Flag {
  const pattern =
    /^ {2}(?:-(?<short>\w) )?--(?<name>[\w-]+)(?: (?<type>[\w-]+))?(?: \{(?<needs>[^}]*)\})? \| (?<usage>.*)$/;
  const { short, name, type, needs, usage } = pattern.exec(line)!.groups!;
  const deprecated = needs === 'deprecated';
  return {
    name: name!,
    ...(short !== undefined && { short }),
    ...(type !== undefined && { type: type as FlagType }),
    usage: sharedUsage[usage!] ?? usage!.replaceAll('\\n', '\n'),
    hidden: deprecated || needs === 'hidden',
    ...(deprecated && { deprecated: usage! }),
    needs: parseNeeds(needs),
  };
}

function parseNeeds(text = ''): Needs {
  const words = text.split(' ');
  const has = (word: string) => words.includes(word);
  const version = words.find((word) => word.startsWith('1.'));
  return {
    ...(version && { api: Number(version.slice(2)) }),
    ...(has('experimental') && { experimental: true as const }),
    ...(has('linux') && { os: 'linux' as const }),
    ...(has('windows') && { os: 'windows' as const }),
    ...(has('manager') && { swarm: 'manager' as const }),
    ...(has('active') && { swarm: 'active' as const }),
  };
}
