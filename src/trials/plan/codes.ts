// A code exists only if it has a page, so the compiler asks for the page of a new one.
import type { FindingCode } from '../../diagnosis/causes';
import type { PageCode } from '../../stack/checks/pages';
import type { ObjectionPage } from './objection-pages';
import { objectionPages } from './objection-pages';
import type { remarkPages } from './remark-pages';

/** The levels of problems, worst first. `failure` and `harm` rest on evidence, and `doubt` on its lack. */
export const levels = ['failure', 'harm', 'doubt'] as const;
export type Level = (typeof levels)[number];

export type ObjectionCode = keyof typeof objectionPages;

/** The code of anything that a plan reports. Failing tasks and errors in the files have those of `doctor` and `check`. */
export type PlanCode = ObjectionCode | keyof typeof remarkPages | FindingCode | PageCode;

const pages: Readonly<Partial<Record<PlanCode, ObjectionPage>>> = objectionPages;

export const objectionPageOf = (code: PlanCode): ObjectionPage | undefined => pages[code];
