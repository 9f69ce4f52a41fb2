// Defines the parts of a snippet, and the placeholders that depend on the file.
import type { Message } from '../checks/file-problem';

export type Section = 'services' | 'networks' | 'volumes' | 'secrets' | 'configs';

export type FileNames = (section: Section) => readonly string[];

/** An object that a snippet adds to another section of the file. */
export interface Declaration {
  readonly section: Section;
  readonly name: string;
  /** Its settings, such as `external: true`. */
  readonly settings: readonly string[];
}

export interface StackSnippet {
  readonly prefix: string;
  readonly detail: Message;
  /** The path of keys under which the snippet belongs. `*` matches any service name. */
  readonly under: readonly string[];
  readonly lines: readonly string[];
  /** True if the snippet doesn't work for a service with an ingress port. */
  readonly avoidsIngress?: true;
  /** The objects that the snippet uses, and that the file lacks. */
  readonly declares?: readonly Declaration[];
}

/** Returns `wanted`, with a number appended if that name is taken. */
export function unusedName(names: FileNames, section: Section, wanted: string): string {
  const taken = new Set(names(section));
  let name = wanted;
  for (let number = 2; taken.has(name); number++) name = `${wanted}${number}`;
  return name;
}

/** Returns a snippet's first placeholder, whose default is an unused name. */
export const unusedNameField = (names: FileNames, section: Section, wanted: string): string =>
  `\${1:${unusedName(names, section, wanted)}}`;

/** Returns a placeholder that offers the names in a section, or the text `otherwise` if the section is empty. */
export function choiceField(names: FileNames, field: number, section: Section, otherwise: string): string {
  const own = names(section).map((name) => name.replace(/[,|\\]/g, '\\$&'));
  return own.length > 0 ? `\${${field}|${own.join(',')}|}` : otherwise;
}

/** Escapes a text, so that the editor finds no placeholder in it. */
export const literal = (text: string): string => text.replace(/[$}\\]/g, '\\$&');

export const externalObject = (section: Section, name: string): Declaration => ({
  section,
  name,
  settings: ['external: true'],
});
