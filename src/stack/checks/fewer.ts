import type { Diagnostic } from './diagnostic';
import { english, say } from './diagnostic';

/** The codes that comments such as `# swarmscope-ignore local-data, ignored-key` silence in a file. */
export const silencedIn = (text: string): string[] =>
  [...text.matchAll(/(?<!\S)#[ \t]*swarmscope-ignore:?([ \t][\w \t,-]+)/gi)].flatMap(([, codes]) =>
    codes!.toLowerCase().split(/[\s,]+/),
  );

/** The findings for people: those of one group are one message, at the first of their places. */
export function grouped(found: readonly Diagnostic[]): Diagnostic[] {
  const groups = new Map<unknown, Diagnostic[]>();
  for (const one of found) {
    const key = one.group ? [one.file, one.code, one.severity, one.group.key].join('\0') : one;
    if (!groups.get(key)?.push(one)) groups.set(key, [one]);
  }
  return [...groups.values()].map((all) => (all.length > 1 ? merged(all) : all[0]!));
}

function merged(all: readonly Diagnostic[]): Diagnostic {
  const [first, ...others] = all as [Diagnostic, ...Diagnostic[]];
  const names = all.map(({ group }) => group!.name);
  const some = names.slice(1, 6).join(', ') + (names.length > 6 ? ', …' : '');
  const fixes = all.flatMap((one) => one.fixes).map(({ title, edits }) => ({ title: english(title), edits }));
  return {
    ...first,
    message: first.group!.sum?.(names) ?? say('{0} Also in {1} more: {2}.', [first.message], others.length, some),
    fixes: first.fixes.map(({ title }) => ({
      title,
      edits: fixes.flatMap((fix) => (fix.title === english(title) ? fix.edits : [])),
    })),
    related: others.map(({ file, range, message }) => ({ file, range, message })),
  };
}
