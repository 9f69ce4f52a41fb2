/** Matches the choices, units and default in a flag's description. */
const facts =
  /\((?:"[\w-]+"(?:, |\|))+"[\w-]+"\)|\((?:ns\|us\|)?ms\|s\|m\|h\)|\((?:default (?:"[^"]*"|\S+|0 = unlimited|equal to --replicas)|Default is "[^"]*")\)$/g;

/** Replaces the descriptions in a help section with `…`, keeping each entry's name, type and description column. */
function withoutTexts(section: string): string {
  const [heading = '', ...entries] = section.split(/\n(?= {2}\S| {6}--)/);
  const hasFlags = heading.endsWith('Options:');
  const lines = entries.map((entry) => {
    const [head] = (hasFlags ? /^ +\S+(?: \S+)* +/ : /^ +\S+ +/).exec(entry)!;
    const [first, ...wrapped] = entry.slice(head.length).split('\n');
    const misplaced = wrapped.filter((line) => !line.startsWith(' '.repeat(head.length)));
    const text = [first, ...wrapped].join(' ').replace(/\s+/g, ' ').trim();
    const kept = hasFlags ? (text.match(facts) ?? []) : [];
    return [head + ['…', ...kept].join(' '), ...misplaced].join('\n');
  });
  return [heading, ...lines].join('\n');
}

/**
 * Replaces each description in docker's help output with `…`, because our wording differs from Docker's. Keeps
 * commands, flags, types, choices, defaults and columns. Returns other output unchanged.
 */
export function helpLayout(output: string): string {
  const [, usage, rest] = /^(.*?Usage: {2}[^\n]*(?:\n\t[^\n]*)*\n\n)(?!S?Run '|See ')(.*)\n$/s.exec(output) ?? [];
  if (usage === undefined || rest === undefined) return output;
  const parts = rest.split('\n\n').map((part) => {
    if (/^(?:\w+ )?(?:Options|Commands):\n/.test(part)) return withoutTexts(part);
    if (part.startsWith('EXPERIMENTAL:\n')) return 'EXPERIMENTAL:\n  …';
    return /^(?:Aliases:\n|Run 'docker)/.test(part) ? part : '…';
  });
  return `${usage}${parts.filter((part, index) => part !== '…' || parts[index - 1] !== '…').join('\n\n')}\n`;
}
