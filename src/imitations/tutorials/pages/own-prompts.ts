// Recognizes an author's custom prompt from the text in front of the tutorial's docker commands.

/**
 * Matches the start of a line up to a character that ends a prompt. Text with quotes or shell operators is a command
 * instead.
 */
const begin = /^(?!\s|#[^>])([^\n'"`;|&=$#]{0,80}?(?:[$#%>]{1,3}|[\u03bb\u00bb\u2192])) +(?=\S)/;
const ofDocker = /^(?:sudo )?docker(?:-compose|-machine)? [a-z-]/;
const machine = /^(?!(?:ba)?sh-)(?:[a-z][a-z-]*\d+|(?:[a-z]+-)*(?:manager|master|worker))$/i;

/** Matches the first line of the two-line prompts of Git Bash and Kali. */
export const upperLine = /^(?:\S+@\S+ (?:[A-Z]+\d\d|MSYS) [~/].*|\u250c\u2500.*)\r?\n/gm;

/**
 * Returns the start of a line if it could be a prompt. A command with a comment, such as `ls # docker ps`, isn't one.
 */
function promptOf(line: string): string | undefined {
  const prompt = begin.exec(line)?.[1];
  const [first = ''] = prompt?.split(' ') ?? [];
  return prompt?.endsWith(' #') && !/[@:[]/.test(first) && !machine.test(first) ? undefined : prompt;
}

/** Returns a prompt's shape, without the parts that vary: names, folders, times, the Git branch and root's `#`. */
const formOf = (prompt: string): string =>
  prompt
    .replace(/ \(\S+\)/, '')
    .replace(/[\w.~/-]+/g, 'x')
    .replace(/#$/, '$');

/** Converts a custom prompt to a standard prompt for the same machine. */
function usualFor(prompt: string): string {
  const login = /[\w.-]+@[\w.-]+/.exec(prompt)?.[0];
  const [, bracket, name = ''] = /^([[(<])?([a-z][\w.-]*)/i.exec(prompt) ?? [];
  return login ? `${login}:~$` : bracket || machine.test(name) ? `root@${name}:~#` : '$';
}

/**
 * Returns a function that replaces the author's custom prompt in a line with a standard one. `isKnown` returns true for
 * a line whose prompt needs no change.
 */
export function usualPrompts(lines: readonly string[], isKnown: (line: string) => boolean): (line: string) => string {
  const forms = new Set<string>();
  for (const line of lines) {
    const prompt = isKnown(line) ? undefined : promptOf(line);
    if (prompt && ofDocker.test(line.slice(prompt.length).trimStart())) forms.add(formOf(prompt));
  }
  return (line) => {
    const prompt = forms.size === 0 || isKnown(line) ? undefined : promptOf(line);
    return prompt && forms.has(formOf(prompt)) ? usualFor(prompt) + line.slice(prompt.length) : line;
  };
}
