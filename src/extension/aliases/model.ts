import { findMissingQuietFlag } from '../../terminal/aliases/mistake';
import type { Shell } from '../../terminal/aliases/shells';
import { aliasLine, ownAliasLines, startupFunctionLine } from '../../terminal/aliases/shells';
import { dailyAliases } from './daily';

/**
 * The shell aliases from the talk that `examples/talk` follows (TALK-23), and other everyday aliases, as data and as
 * text for four shells.
 */

export type { Shell } from '../../terminal/aliases/shells';
export { shells } from '../../terminal/aliases/shells';

export interface TalkAlias {
  readonly name: string;
  /** The alias's original POSIX shell definition, from the talk that `examples/talk` follows. */
  readonly talk: string;
  readonly text: string;
}

export const talkAliases: readonly TalkAlias[] = [
  {
    name: 'drmai',
    talk: `alias drmai='docker rmi $(docker images -a)'`,
    text: 'docker rmi $(docker images -aq)',
  },
  {
    name: 'drdefault',
    talk: `alias drdefault='eval "$(docker-machine env default)"'`,
    text: 'eval "$(docker-machine env default)"',
  },
  {
    name: 'drit',
    talk: `alias drit="docker exec -it"`,
    text: 'docker exec -it',
  },
];

export const suggestedAliases = (): Readonly<Record<string, string>> =>
  Object.fromEntries([...dailyAliases(), ...talkAliases].map(({ name, text }) => [name, text]));

/** Returns a shell comment that warns against dropping `-q` if the alias's original definition lacks it, or else ''. */
function commentOf({ talk }: TalkAlias): string {
  const mistake = findMissingQuietFlag(talk);
  if (!mistake) return '';
  return `# Keep the -q: ${mistake.list} alone prints a table, and ${mistake.command} gets words like REPOSITORY and latest.\n`;
}

/**
 * Returns the alias definitions for a shell's startup file. The user's aliases take precedence over the built-in ones.
 */
export function aliasText(names: readonly string[], shell: Shell, own: Readonly<Record<string, string>> = {}): string {
  const mine = Object.entries(own).filter(([name]) => names.includes(name));
  const talks = talkAliases.filter(({ name }) => names.includes(name) && !Object.hasOwn(own, name));
  const daily = dailyAliases();
  const isBuiltIn = (text: string) => daily.some((alias) => alias.text === text);
  const line = (name: string, text: string): string => {
    const body = daily.find((alias) => alias.text === text)?.bodies?.[shell];
    return body === undefined ? aliasLine(name, text, shell) : startupFunctionLine(name, body, shell);
  };
  return [
    ...mine.map(([name, text]) => `${isBuiltIn(text) ? line(name, text) : ownAliasLines(name, text, shell)}\n`),
    ...talks.map((alias) => `${commentOf(alias)}${aliasLine(alias.name, alias.text, shell)}\n`),
    ...daily
      .filter(({ name }) => names.includes(name) && !Object.hasOwn(own, name))
      .map(({ name, operands, about, text }) => `# ${`${name} ${operands}`.trim()}: ${about}\n${line(name, text)}\n`),
  ].join('');
}

export const startFiles: Readonly<Record<Shell, string>> = {
  bash: '~/.bashrc',
  zsh: '~/.zshrc',
  fish: '~/.config/fish/config.fish',
  powershell: '$PROFILE',
};

export function shellOf(languageId: string, fileName: string): Shell | undefined {
  if (languageId === 'powershell' || fileName.endsWith('.ps1')) return 'powershell';
  if (languageId === 'fish' || fileName.endsWith('.fish')) return 'fish';
  if (/zsh/.test(fileName)) return 'zsh';
  return languageId === 'shellscript' ? 'bash' : undefined;
}
