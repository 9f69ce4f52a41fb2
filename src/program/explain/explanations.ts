import { causes } from '../../diagnosis/causes';
import { pages, pageText } from '../../stack/checks/pages';
import { objectionPages } from '../../trials/plan/objection-pages';
import type { ShortPage } from './cause-pages';
import { causePages } from './cause-pages';
import { planPages } from './plan-pages';

export interface Explanation {
  readonly code: string;
  readonly title: string;
  readonly markdown: string;
}

const markdownOf = ({ title, what, fix }: ShortPage, ...notes: string[]): string =>
  [`# ${title}`, what, '## Solution', fix, ...notes].join('\n\n');

/** Returns the page of every code, sorted by code. If tools have their own pages for one code, these follow each other. */
export function allExplanations(): ReadonlyMap<string, Explanation> {
  const all = new Map<string, Explanation>();
  const add = (code: string, title: string, markdown: string) => {
    const earlier = all.get(code);
    all.set(code, earlier ? { ...earlier, markdown: `${earlier.markdown}\n\n${markdown}` } : { code, title, markdown });
  };

  for (const [code, { title }] of Object.entries(pages)) add(code, title, pageText(code)?.trimEnd() ?? '');

  const byCause = new Map(Object.entries(causePages));
  for (const { lab, doctor, check, page: manual } of causes) {
    const page = byCause.get(lab[0] ?? doctor[0] ?? '');
    if (!page) continue;

    const spellings = [...new Set([...doctor, ...check, ...lab])].map((code) => `\`${code}\``).join(', ');
    const markdown = markdownOf(page, `*Codes of this cause: ${spellings}. The manual has more in docs/${manual}*`);
    for (const code of new Set([...lab, ...doctor])) add(code, page.title, markdown);
  }

  for (const [code, page] of Object.entries(objectionPages))
    add(
      code,
      page.title,
      markdownOf(page, `*Code: \`${code}\`. In a plan, it is an objection of the level ${page.level}.*`),
    );
  for (const [code, page] of Object.entries(planPages)) add(code, page.title, markdownOf(page, `*Code: \`${code}\`*`));

  return new Map([...all].sort(([a], [b]) => (a < b ? -1 : 1)));
}
