// What a loaded stack tells about the templates among its files.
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
  return templates.length > 0 && (templates.some(({ hasLogic }) => hasLogic) || loaded.problems.some(isAtPlaceholder));
}
