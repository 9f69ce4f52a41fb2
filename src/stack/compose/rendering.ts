// What a loaded stack tells about the templates among its files.
import { SourceDocument } from '../yaml/source';
import type { YamlValue } from '../yaml/values';
import { isList, isMap, withBigints } from '../yaml/values';
import type { LoadedStack, LoadProblem } from './load';
import { TemplateDocument } from './placeholders';
import { variablesIn } from './template';

export const findTemplates = ({ sources }: Pick<LoadedStack, 'sources'>): TemplateDocument[] =>
  sources.flatMap(({ document }) => (document instanceof TemplateDocument ? document : []));

/** Returns the placeholder for which a variable stands, such as `{{ tag }}`. */
export const findPlaceholder = (loaded: Pick<LoadedStack, 'sources'>, variable: string): string | undefined =>
  findTemplates(loaded)
    .find(({ placeholders }) => placeholders.has(variable))
    ?.placeholders.get(variable);

/** A placeholder may stand for a whole list or mapping, which no variable can. */
const isAtPlaceholder = ({ file, path }: LoadProblem): boolean =>
  file.templates
    .filter((template) => template.path.join('/') === path.join('/'))
    .some(({ text }) => variablesIn(text).some(({ name }) => findPlaceholder({ sources: [file] }, name)));

/** True if only the tool that renders a stack's template knows what Docker gets. */
export function isUnreadTemplate(loaded: LoadedStack): boolean {
  const templates = findTemplates(loaded);
  const isUnread = ({ hasLogic, value }: TemplateDocument) => hasLogic || isHalfFilled(value);
  return templates.length > 0 && (templates.some(isUnread) || loaded.problems.some(isAtPlaceholder));
}

/** In these values, Docker or a program may fill in markup that the template's tool leaves. */
const filledLater = /^(?:x-.*|labels|command|entrypoint|healthcheck|logging|environment|hostname|volumes)$/;

/** True if markup that we haven't recognized is left in a value where only the template's tool can replace it. */
function isHalfFilled(value: YamlValue | undefined): boolean {
  if (typeof value === 'string') return value.includes('{{');
  if (typeof value !== 'object' || value === null) return false;

  return Object.entries(value).some(([key, part]) => !filledLater.test(key) && isHalfFilled(part));
}

const shellVariable = /\$\{[^}\n]*\}|\$\w+/g;
const lineOfVariable = /^[ \t]*(?:\$\{[^}\n]*\}|\$\w+)[ \t\r]*$/gm;

/** True if a problem may vanish when envsubst fills in the file's variables. Any other problem is the file's own. */
export function mayComeFromVariable({ file, kind, path, range }: LoadProblem): boolean {
  if (kind !== 'syntax') {
    const value = path.reduce<YamlValue | undefined>((part, key) => {
      if (isList(part)) return part[Number(key)];
      return isMap(part) ? part[key] : part;
    }, file.raw);
    return JSON.stringify(value ?? '', withBigints).includes('$');
  }

  // A variable on a line of its own may hold any lines, and another one holds a word.
  const { document } = file;
  if (!range) return document.text.includes('$');

  const filled = document.text.replace(lineOfVariable, '').replace(shellVariable, (name) => name.replace(/\W/g, '_'));
  const rendered = new SourceDocument(filled);
  const { line } = document.position(range.start);
  return !rendered.problems.some(({ start }) => rendered.position(start).line === line);
}
