import { paragraph, printHelp, twoColumns } from '../options/help';
import { readCommandLine } from '../options/read';
import { didYouMean } from '../options/words';
import { UsageError } from '../usage';
import type { Explanation } from './explanations';
import { allExplanations, explainError } from './explanations';
import { explainSymptom } from './symptoms';

const json = (value: unknown): string => JSON.stringify(value, null, 2);

const listFormats = {
  text: (all: Explanation[]) => twoColumns(all.map(({ code, title }) => [code, title])),
  markdown: (all: Explanation[]) => all.map(({ code, title }) => `- \`${code}\`: ${title}`).join('\n'),
  json,
};

const pageFormats = {
  text: ({ markdown }: Explanation) => plainText(markdown),
  markdown: ({ markdown }: Explanation) => markdown,
  json,
};

/** Matches what surrounds the code in a mark such as `[harm: lost-server:shop_api]`, since users copy that too. */
const markStart = /^\[?(?:(?:failure|harm|doubt|accepted):\s*)?/;
const markEnd = /(?::\S*|\])$/;

export async function explain(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('explain', args);
  if (values.help) return printHelp('explain');

  const asked = positionals.join(' ');
  const code = asked.toLowerCase().replace(markStart, '').replace(markEnd, '');

  const all = allExplanations();
  if (positionals.length === 0) {
    process.stdout.write(`${listFormats[values.format]([...all.values()])}\n`);
    return 0;
  }

  const page = all.get(code) ?? explainError(asked) ?? explainSymptom(asked.toLowerCase());
  if (!page && code.includes(' '))
    throw new UsageError("Swarmscope doesn't know the cause of this error. If you meant a code, give one code at most");
  if (!page)
    throw new UsageError(
      `'${code}' isn't a code${didYouMean(code, [...all.keys()])}\nRun 'swarmscope explain' for a list of codes`,
    );

  process.stdout.write(`${pageFormats[values.format](page)}\n`);
  return 0;
}

const heading = /^#+ /;
const emphasis = /^\*(.*)\*$/;

/** Formats a page for a terminal. The pages have only headings, paragraphs and blocks of code. */
function plainText(markdown: string): string {
  const lines: string[] = [];
  let isCode = false;
  for (const line of markdown.split('\n')) {
    const text = line.replace(heading, '').replace(emphasis, '$1');

    if (line.startsWith('```')) isCode = !isCode;
    else if (isCode) lines.push(`    ${line}`.trimEnd());
    else if (heading.test(line)) lines.push(text, (line.startsWith('##') ? '-' : '=').repeat(text.length));
    else lines.push(paragraph(text));
  }
  return lines.join('\n');
}
