import { dataPages } from './data';
import { discoveryPages } from './discovery';
import { filePages } from './file';
import type { Page } from './page';
import { proxyPages } from './proxies';
import { swarmPages } from './swarm';

/** The help pages by diagnostic code. Codes never change, because users filter by them. */
export const pages = { ...filePages, ...swarmPages, ...discoveryPages, ...proxyPages, ...dataPages };
export type PageCode = keyof typeof pages;

const frame = { rule: 'The rule', mend: 'Solution', code: 'Code: {0}' };

/** All texts of the help pages, for the translation test. */
export const pageTexts: readonly string[] = [
  ...Object.values(frame),
  ...Object.values<Page>(pages).flatMap(({ title, what, rule, mend, script }) => [
    title,
    what,
    rule,
    mend,
    ...(script ? [script.about] : []),
  ]),
];

/** Returns a code's help page as translated Markdown, or undefined for an unknown code. */
export function pageText(code: string, translate: (text: string) => string = (text) => text): string | undefined {
  if (!Object.hasOwn(pages, code)) return undefined;
  const { title, what, rule, mend, example, script }: Page = pages[code as PageCode];
  const head = (text: string) => `## ${translate(text)}`;
  const parts = [`# ${translate(title)}`, ...[what, head(frame.rule), rule, head(frame.mend), mend].map(translate)];
  if (example) parts.push(`\`\`\`yaml\n${example}\n\`\`\``);
  if (script) parts.push(translate(script.about), `\`\`\`sh\n${script.text}\n\`\`\``);
  return `${[...parts, `*${translate(frame.code).replace('{0}', `\`${code}\``)}*`].join('\n\n')}\n`;
}
