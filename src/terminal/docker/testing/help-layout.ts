/** A flag's choices, units and default. */
const facts =
  /\((?:"[\w-]+"(?:, |\|))+"[\w-]+"\)|\((?:ns\|us\|)?ms\|s\|m\|h\)|\((?:default (?:"[^"]*"|\S+|0 = unlimited|equal to --replicas)|Default is "[^"]*")\)$/g;

/** Each entry keeps its name, its type and the column of its description. */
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
 * Puts `…` in the place of each description in a help of docker, as ours has its own words. Commands, flags, types, choices,
 * defaults and columns stay, and so does any output that isn't a help.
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
