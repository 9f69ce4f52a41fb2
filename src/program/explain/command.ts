import { paragraph, printHelp, twoColumns } from '../options/help';
import { readCommandLine } from '../options/read';
import { didYouMean } from '../options/words';
import { UsageError } from '../usage';
import type { Explanation } from './explanations';
import { allExplanations, explainError } from './explanations';
import { explainSymptom } from './symptoms';

const unknownError: Explanation = {
  code: '',
  title: 'Swarmscope doesn’t know this error',
  markdown: [
    '# Swarmscope doesn’t know this error',
    'If a task has logged it, run `swarmscope doctor`, which examines the swarm and the logs of its services. If a deployment has printed it, run `swarmscope check` on the stack file.',
    'If the error has several lines, paste the one that names a host, an address or a port.',
  ].join('\n\n'),
};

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

  const isOnSwarm = (values.context ?? values.host) !== undefined;
  if (isOnSwarm && all.has(code)) throw new UsageError('--context and --host need an error, not a code');

  const page = all.get(code) ?? explainError(asked) ?? explainSymptom(asked, values.all);
  if (!page && !/\s/.test(code))
    throw new UsageError(
      `'${code}' isn't a code${didYouMean(code, [...all.keys()])}\nRun 'swarmscope explain' for a list of codes`,
    );
  if (!page && all.has(code.split(/[\s:\]]/)[0] ?? '') && positionals.length > 1 && code.includes('-'))
    throw new UsageError('give one code at most');

  const tested = isOnSwarm && page ? await (await import('./on-swarm')).explainOnSwarm(asked, page, values) : page;
  process.stdout.write(`${pageFormats[values.format](tested ?? unknownError)}\n`);
  return page ? 0 : 1;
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
