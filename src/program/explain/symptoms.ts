import { symptomOfError } from '../../rules/codes';
import type { Explanation } from './explanations';

/** Returns a page that leads from a symptom to the pages of its causes. */
export function explainSymptom(text: string): Explanation | undefined {
  const symptom = symptomOfError(text);
  if (!symptom) return undefined;

  const { title, causes, manual } = symptom;
  const paragraphs = [
    `# ${title}`,
    'These are the usual causes in a swarm. Run `swarmscope explain` with a code to read its fix.',
    causes.map((cause) => `- \`${cause.code}\`: ${cause.page.title}`).join('\n'),
    '`swarmscope doctor` looks for the cause in a running swarm, and `swarmscope plan` in your files.',
    `*The manual has more in docs/${manual}*`,
  ];
  return { code: text, title, markdown: paragraphs.join('\n\n') };
}
