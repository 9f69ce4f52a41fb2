// The directives and variables of nginx, with their contexts, arguments and releases.
import { isInSpan } from '../releases';
import directives from './directives.json';
import releases from './releases.json';

/** Turns a table of `value: "name name"` into a lookup, when it is first asked. */
function lookupIn(table: Readonly<Record<string, string>>): (name: string) => readonly string[] | undefined {
  let values: Map<string, string[]> | undefined;
  return (name) => {
    if (!values) {
      values = new Map();
      for (const [value, names] of Object.entries(table))
        for (const own of names.split(' ')) values.set(own, [...(values.get(own) ?? []), value]);
    }
    return values.get(name);
  };
}

const formsOf = lookupIn(directives);
const spansOfDirective = lookupIn(releases.directives);
const spansOfVariable = lookupIn(releases.variables);

/**
 * Returns a directive's allowed contexts and arguments. Arguments are given as counts, `+` for one or more, or `f` for
 * on/off.
 */
export const nginxFormsOf = (name: string) =>
  formsOf(name)?.map((form) => form.split(' ') as [places: string, takes: string]);

/** Without a version, each span counts. */
function isInSpans(spans: string, version: string | undefined): boolean {
  return spans.split(' ').some((span) => {
    const [from = '', before = ''] = span.split('-');
    return version === undefined || isInSpan(version, { from, before });
  });
}

/** Returns true if a directive is nginx's own, but this version doesn't have it. */
export function nginxLacksDirective(name: string, version: string): boolean {
  const [spans] = spansOfDirective(name) ?? [];
  return spans !== undefined && !isInSpans(spans, version);
}

/** The words of a line that came later than its directive, by the enclosing block and the directive. */
const laterWords: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'server listen': { http2: '1.9.5', quic: '1.25.0' },
  'upstream server': { resolve: '1.27.3' },
  'upstream resolver': { resolver: '1.27.3' },
  'upstream resolver_timeout': { resolver_timeout: '1.27.3' },
};

/** Returns the word in a line, including its directive, that this version doesn't have in such a block. */
export function nginxLackedWord(block: string, words: readonly string[], version: string): string | undefined {
  const later = Object.entries(laterWords[`${block} ${words[0]}`] ?? {});
  return later.find(([word, from]) => words.includes(word) && !isInSpan(version, { from, before: '' }))?.[0];
}

/** Returns true for a variable that nginx defines in its `http` block. A listed name that ends in `_` is a prefix. */
export function isNginxVariable(name: string, version: string | undefined): boolean {
  const prefixes = [...name.matchAll(/_/g)].map(({ index }) => name.slice(0, index + 1));
  return [name, ...prefixes].some((own) => spansOfVariable(own)?.some((spans) => isInSpans(spans, version)));
}
