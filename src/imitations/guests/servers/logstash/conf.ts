/** A plugin in a Logstash pipeline, with its options. */
export interface Plugin {
  readonly section: string;
  readonly name: string;
  readonly options: Readonly<Record<string, unknown>>;
}

const tokens = /#[^\n]*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|=>|[{}[\],]|[^\s{}[\],"'#=]+|=/g;

/**
 * Parses a pipeline such as `input { gelf { port => 12201 } }`. Conditions are ignored, so the plugins inside them
 * always run.
 */
export function pluginsOf(text: string): readonly Plugin[] {
  const words = (text.match(tokens) ?? []).filter((word) => !word.startsWith('#'));
  const plugins: Plugin[] = [];
  let at = 0;
  const value = (): unknown => {
    const word = words[at++] ?? '';
    if (/^["']/.test(word)) return word.slice(1, -1);
    if (word === '[') {
      const list: unknown[] = [];
      while (at < words.length && words[at] !== ']') {
        if (words[at] === ',') at++;
        else list.push(value());
      }
      at++;
      return list;
    }
    if (word === '{') return pairs();
    return /^\d+$/.test(word) ? Number(word) : word;
  };
  const pairs = (): Record<string, unknown> => {
    const all: Record<string, unknown> = {};
    while (at < words.length && words[at] !== '}') {
      const name = words[at++]!.replace(/^["'](.*)["']$/, '$1');
      if (words[at] === '=>') {
        at++;
        all[name] = value();
      }
    }
    at++;
    return all;
  };
  const inside = (section: string): void => {
    while (at < words.length && words[at] !== '}') {
      const name = words[at++]!;
      if (/^(?:if|else)$/.test(name)) {
        while (at < words.length && words[at] !== '{') at++;
        at++;
        inside(section);
      } else if (words[at] === '{') {
        at++;
        plugins.push({ section, name, options: pairs() });
      }
    }
    at++;
  };
  while (at < words.length) {
    const section = words[at++]!;
    if (words[at] === '{') {
      at++;
      inside(section);
    }
  }
  return plugins;
}
