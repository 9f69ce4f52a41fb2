// Adds the networks, volumes, secrets and configs that a snippet uses to their sections.
import type { Declaration } from './snippet-fields';

export interface Insertion {
  readonly offset: number;
  readonly text: string;
}

/** Matches the rest of the cursor's line, and all lines up to the last indented one before the next section. */
const restOfSection = /^.*(?:(?:\r?\n(?:#.*)?)*\r?\n .*)*(?:\r?\n)?/;
const firstIndent = /^( +)[^\s#]/m;
const indentOfEntries = /^(?:\s*#.*)*\s*\n( +)[^\s#]/;

/** Returns the file's step of indentation. */
export const indentStepOf = (text: string): string => firstIndent.exec(text)?.[1] ?? '  ';

/**
 * Returns the edits that declare objects, or undefined if a section has a form that takes no entry, such as an alias.
 * New sections go below `services`, which contains the cursor.
 */
export function declare(
  text: string,
  cursor: number,
  declarations: readonly Declaration[],
  file: object,
): Insertion[] | undefined {
  const step = indentStepOf(text);
  const insertions: Insertion[] = [];
  let sections = '';

  for (const declaration of declarations) {
    if (!(declaration.section in file)) {
      sections += `\n${declaration.section}:${blockEntry(declaration, step, step)}\n`;
      continue;
    }

    const insertion = firstEntry(text, declaration, step);
    if (!insertion) return undefined;
    insertions.push(insertion);
  }
  if (sections === '') return insertions;

  const rest = restOfSection.exec(text.slice(cursor))?.[0] ?? '';
  return [...insertions, { offset: cursor + rest.length, text: rest.endsWith('\n') ? sections : `\n${sections}` }];
}

const blockEntry = ({ name, settings }: Declaration, indent: string, step: string): string =>
  [`\n${indent}${name}:`, ...settings.map((setting) => `\n${indent}${step}${setting}`)].join('');

/** Returns the edit that makes an object the first entry of an existing section, in block or in flow style. */
function firstEntry(text: string, declaration: Declaration, step: string): Insertion | undefined {
  const { section, name, settings } = declaration;
  const header = new RegExp(String.raw`^["']?${section}["']? *:(?: +&\S+)?(?:(\s*\{)|[ \t]*(?:#.*)?$)`, 'm').exec(text);
  if (!header) return undefined;

  const offset = header.index + header[0].length;
  const below = text.slice(offset);
  if (header[1]) {
    const separator = below.trimStart().startsWith('}') ? '' : ', ';
    return { offset, text: `${name}: {${settings.join(', ')}}${separator}` };
  }
  return { offset, text: blockEntry(declaration, indentOfEntries.exec(below)?.[1] ?? step, step) };
}
