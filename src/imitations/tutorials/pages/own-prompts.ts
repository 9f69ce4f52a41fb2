// Prompts that authors have set up for themselves. A page shows their form in front of its docker commands.

/** The beginning of a line up to a sign that prompts end with. Quotes and operators belong to commands. */
const begin = /^(?!\s|#[^>])([^\n'"`;|&=$#]{0,80}?(?:[$#%>]{1,3}|[\u03bb\u00bb\u2192])) +(?=\S)/;
const ofDocker = /^(?:sudo )?docker(?:-compose|-machine)? [a-z-]/;
const machine = /^(?!(?:ba)?sh-)(?:[a-z][a-z-]*\d+|(?:[a-z]+-)*(?:manager|master|worker))$/i;

/** The first line of a prompt that has two, in Git Bash and on Kali. */
export const upperLine = /^(?:\S+@\S+ (?:[A-Z]+\d\d|MSYS) [~/].*|\u250c\u2500.*)\r?\n/gm;

/** The beginning of a line, if it may be a prompt. A command with a comment, as `ls # docker ps`, isn't one. */
function promptOf(line: string): string | undefined {
  const prompt = begin.exec(line)?.[1];
  const [first = ''] = prompt?.split(' ') ?? [];
  return prompt?.endsWith(' #') && !/[@:[]/.test(first) && !machine.test(first) ? undefined : prompt;
}

/** A prompt without what changes from line to line: names, folders, times, the branch, and root's sign. */
const formOf = (prompt: string): string =>
  prompt
    .replace(/ \(\S+\)/, '')
    .replace(/[\w.~/-]+/g, 'x')
    .replace(/#$/, '$');

/** The usual prompt for the machine that another one names. */
function usualFor(prompt: string): string {
  const login = /[\w.-]+@[\w.-]+/.exec(prompt)?.[0];
  const [, bracket, name = ''] = /^([[(<])?([a-z][\w.-]*)/i.exec(prompt) ?? [];
  return login ? `${login}:~$` : bracket || machine.test(name) ? `root@${name}:~#` : '$';
}

/** Gives the lines of a page a usual prompt in place of its author's own. `isKnown`: the line has a prompt that needs no change. */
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
