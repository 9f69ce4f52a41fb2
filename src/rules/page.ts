// Writes a cause's page as Markdown.
import { breaks } from '../problems/level';
import type { Cause, Page, Proof } from './cause';
import { causeOf } from './codes';
import { causes } from './list';
import { findProof } from './proofs';

const frame = { rule: 'The rule', fix: 'Fix', code: 'Code: {0}' };

/** The texts that the editor translates. */
export const pageTexts: readonly string[] = [
  ...Object.values(frame),
  ...causes.flatMap(({ page: { title, what, rule, fix, script } }) =>
    rule === undefined ? [] : [title, what, rule, fix, ...(script ? [script.about] : [])],
  ),
];

const asWritten = (text: string) => text;

/** Returns the paragraphs that follow the fix. */
export function exampleBlocks({ example, script }: Page, translate = asWritten): string[] {
  return [
    ...(example ? [`\`\`\`yaml\n${example}\n\`\`\``] : []),
    ...(script ? [translate(script.about), `\`\`\`sh\n${script.text}\n\`\`\``] : []),
  ];
}

export const detailBlocks = ({ sample, details = [] }: Page): string[] => [
  ...(sample ? [`Example: ${sample}`] : []),
  ...details,
];

function pageBlocks(page: Page, details: readonly string[], translate = asWritten): string[] {
  const { title, what, rule, fix } = page;
  const section = (heading: string, text: string) => [`## ${translate(heading)}`, translate(text)];

  return [
    `# ${translate(title)}`,
    translate(what),
    ...(rule ? section(frame.rule, rule) : []),
    ...details,
    ...section(frame.fix, fix),
    ...exampleBlocks(page, translate),
  ];
}

/** Returns the short page beside a finding in a file, or undefined for an unknown code. */
export function pageText(code: string, translate = asWritten): string | undefined {
  const cause = causeOf({ code });
  if (!cause) return undefined;

  const note = translate(frame.code).replace('{0}', `\`${code}\``);
  return `${[...pageBlocks(cause.page, [], translate), `*${note}*`].join('\n\n')}\n`;
}

const proofSentences: Readonly<Record<Proof, string>> = {
  docker: 'Docker’s rules prove it.',
  files: 'The files prove it.',
  swarm: 'The swarm proves it.',
  server: 'It is only a doubt if the image is unknown, or if a Dockerfile changes its server.',
  programs: 'It is only a doubt if the image’s programs are unknown.',
  data: 'It needs no proof, because no run brings data back.',
  credentials: 'It needs no proof, because it concerns credentials.',
  run: 'Only the real run can prove it.',
};

/** Returns the sentences that say what a cause does to a plan and to a connection. */
export function effectSentences(cause: Cause): string[] {
  const { level, isRemark, connectionResult, provenBy } = cause;
  const proof = level && breaks({ level }) ? findProof(cause) : provenBy;

  return [
    ...(level ? [`Its usual level is ${level}.`] : []),
    ...(proof ? [proofSentences[proof]] : []),
    ...(isRemark ? ['It never changes the exit status of a plan.'] : []),
    ...(connectionResult ? [`The usual result of such a connection is "${connectionResult}".`] : []),
  ];
}

export function fullPageText(cause: Cause): string {
  const { page, isCaseOf } = cause;
  const note = [
    `Code: \`${cause.code}\`.`,
    ...(isCaseOf ? [`It is a case of \`${isCaseOf.code}\`.`] : []),
    ...effectSentences(cause),
    ...(page.manual ? [`The manual has more in docs/${page.manual}`] : []),
  ];
  return [...pageBlocks(page, detailBlocks(page)), `*${note.join(' ')}*`].join('\n\n');
}
