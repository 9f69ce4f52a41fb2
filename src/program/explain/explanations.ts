import { causes } from '../../diagnosis/causes';
import { pages, pageText } from '../../stack/checks/pages';
import { objectionPages } from '../../trials/plan/objection-pages';
import { remarkPages } from '../../trials/plan/remark-pages';
import { connectionPages } from './connection-pages';
import { doctorPages } from './doctor-pages';
import { labPages } from './lab-pages';
import type { ShortPage } from './short-page';
import { meaningOf } from './short-page';

export interface Explanation {
  readonly code: string;
  readonly title: string;
  readonly markdown: string;
}

const markdownOf = (page: ShortPage, note: string): string =>
  [`# ${page.title}`, ...meaningOf(page), '## Solution', page.fix, `*${note}*`].join('\n\n');

/** Returns the page of every code, sorted by code. If tools have their own pages for one code, these follow each other. */
export function allExplanations(): ReadonlyMap<string, Explanation> {
  const all = new Map<string, Explanation>();
  const add = (code: string, title: string, markdown: string) => {
    const earlier = all.get(code);
    all.set(code, earlier ? { ...earlier, markdown: `${earlier.markdown}\n\n${markdown}` } : { code, title, markdown });
  };

  for (const [code, { title }] of Object.entries(pages)) add(code, title, pageText(code)?.trimEnd() ?? '');

  const addShort = (code: string, page: ShortPage | undefined, note: string) => {
    if (page) add(code, page.title, markdownOf(page, note));
  };

  const ofDoctor = new Map(Object.entries(doctorPages));
  const ofLab = new Map(Object.entries(labPages));
  for (const { lab, doctor, check, page: manual } of causes) {
    const spellings = [...new Set([...doctor, ...check, ...lab])].map((code) => `\`${code}\``).join(', ');
    const note = `Codes of this cause: ${spellings}. The manual has more in docs/${manual}`;

    for (const code of doctor) addShort(code, ofDoctor.get(code), note);
    for (const code of lab) if (!doctor.includes(code)) addShort(code, ofLab.get(code), note);
  }

  for (const [code, page] of Object.entries(objectionPages))
    addShort(code, page, `Code: \`${code}\`. In a plan, it has the level ${page.level}.`);
  for (const [code, page] of Object.entries(remarkPages))
    addShort(code, page, `Code: \`${code}\`. It never changes the exit status of a plan.`);
  for (const [code, page] of Object.entries(connectionPages))
    addShort(code, page, `Code: \`${code}\`. The usual result of such a connection is "${page.result}".`);

  return new Map([...all].sort(([a], [b]) => (a < b ? -1 : 1)));
}
