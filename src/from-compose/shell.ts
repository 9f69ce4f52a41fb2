// Writes the values of a Compose file for a shell. No text of a file may become a command.
import { shownText } from '../formats/credentials';
import { quoteIfNeeded, singleQuoted } from '../formats/words';

/** Matches an escaped dollar sign, or a variable whose defaults are plain words and further variables. */
const expansion =
  /(\$\$|\$[a-z_]\w*|\$\{[a-z_]\w*(?::?[-+?](?:[\w ./:@=,+%-]|\$\{[a-z_]\w*(?::?[-+?][\w ./:@=,+%-]*)?\}|\$(?=[a-z_]))*)?\})/i;

/** Returns a word in which the shell fills in the variables. Returns undefined if it can't, or would show a credential. */
export function shellWord(text: string): string | undefined {
  const parts = text.split(expansion);
  const isLiteral = (index: number) => index % 2 === 0;
  if (shownText(text) !== text || parts.some((part, index) => isLiteral(index) && part.includes('${')))
    return undefined;

  const words = parts.map((part, index) => {
    if (isLiteral(index)) return part && quoteIfNeeded(part);
    return part === '$$' ? singleQuoted('$') : `"${part}"`;
  });
  return words.join('') || singleQuoted('');
}

/** Matches a line of an env file that means the same to Compose and to a shell. */
const shellLine =
  /^[ \t]*(?:#.*|(?:export )?[a-z_]\w*=(?:'[^'\\]*'|"(?:[^"\\`$]|\$\{\w+\})*"|(?:[\w./:@=,+%*?!^#-]|\$\{\w+(?::?-[\w./:-]*)?\})*)(?:[ \t]+#.*|[ \t]*))?$/i;
/** Matches the variables that a shell refuses to set, or that would change which program runs and where it connects. */
const shellVariable = /^\s*(?:export )?(?:E?UID|PATH|HOME|IFS|PS\d|PROMPT_COMMAND|(?:DOCKER|LD|BASH)_\w+)=/;
const variableName = /^[a-z_]\w*$/i;

export interface EnvFile {
  readonly name: string;
  /** The contents as a shell sees them, with a byte-order mark. */
  readonly text: string;
  /** The values as Compose reads them. */
  readonly variables: Readonly<Record<string, string>>;
}

const fileWord = ({ name }: EnvFile): string =>
  quoteIfNeeded(name.includes('/') && !name.startsWith('-') ? name : `./${name}`);

/** Matches a value without quotes or a comment. Its ASCII characters mean the same to `sed` in every locale. */
const bareValue = /^(?=[ -~]*$)([A-Za-z0-9_]+)=([^ "'#][^"'#]*[^ "'#])$/;
const quoteBareValues = String.raw`s/^([A-Za-z0-9_]+)=([^ "'#][^"'#]*[^ "'#])$/\1="\2"/`;

const suitsShell = (text: string): boolean =>
  text.split('\n').every((line) => shellLine.test(line) && !shellVariable.test(line));

/** Returns the command that reads a file into the shell, if that is safe. */
export function sourceCommand(file: EnvFile): string | undefined {
  if (suitsShell(file.text)) return `. ${fileWord(file)}`;

  const quoted = file.text
    .replaceAll('\r', '')
    .split('\n')
    .map((line) => line.replace(bareValue, '$1="$2"'))
    .join('\n');
  const command = String.raw`eval "$(tr -d '\r' < ${fileWord(file)} | sed -E ${singleQuoted(quoteBareValues)})"`;
  return suitsShell(quoted) ? command : undefined;
}

/** Returns a command that exports one value of a file as `variable`, without showing it. */
export function exportCommand(file: EnvFile, key: string, variable = key): string | undefined {
  if (!variableName.test(key) || shellVariable.test(`${variable}=`)) return undefined;

  const source = sourceCommand(file);
  if (source) return `export ${variable}="$(${source}; printf %s "$${key}")"`;

  const [line, another] = file.text
    .replaceAll('\r', '')
    .split('\n')
    .filter((own) => own.startsWith(`${key}=`));
  const quote = ['', '"', "'"].find((mark) => line === `${key}=${mark}${file.variables[key]}${mark}`);
  if (quote === undefined || another !== undefined) return undefined;

  const script = quote ? String.raw`s/^${key}=.\(.*\).$/\1/p` : `s/^${key}=//p`;
  return String.raw`export ${variable}="$(tr -d '\r' < ${fileWord(file)} | sed -n '${script}')"`;
}
