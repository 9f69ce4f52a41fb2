import ipaddr from 'ipaddr.js';
import type { Cause } from '../../rules/cause';
import { maxErrorLength, symptomOfError } from '../../rules/codes';
import { outsideCauses } from '../../rules/symptoms';
import { readSymptom } from '../../trials/connections/symptoms/read';
import type { Explanation } from './explanations';

const likeliestCauses = 3;

/** A swarm's names have dots too, as `tasks.web` and `db.backend` do. So a name needs a country's or a usual ending. */
const publicName =
  /^(?!tasks\.)(?:[a-z\d-]+\.)+(?:(?!db|js|ts|py|rb|go)[a-z]{2}|com|net|org|edu|gov|info|biz|dev|cloud|xyz)$/;

function isAboutOutside(error: string): boolean {
  const { host = '', address = '' } = readSymptom(error, (word) => publicName.test(word)) ?? {};
  return ipaddr.isValid(address) ? ipaddr.parse(address).range() === 'unicast' : publicName.test(host);
}

/** Sorts a symptom's causes by what an error says. Its words count more than the host that it names. */
function rankCauses(causes: readonly Cause[], error: string): Cause[] {
  const favoured = isAboutOutside(error) ? outsideCauses : [];
  const weigh = (cause: Cause) =>
    2 * Number(cause.suggestedBy?.test(error) ?? false) + Number(favoured.includes(cause));
  return causes.toSorted((a, b) => weigh(b) - weigh(a));
}

/** Returns a page that leads from a symptom to the pages of its likeliest causes, or of all. */
export function explainSymptom(text: string, listsAll = false): Explanation | undefined {
  const symptom = symptomOfError(text);
  if (!symptom) return undefined;

  const { title, manual } = symptom;
  const causes = rankCauses(symptom.causes, text.slice(0, maxErrorLength));
  const listed = listsAll ? causes : causes.slice(0, likeliestCauses);
  const rest = listed.length < causes.length ? `Add \`--all\` to list all ${causes.length} causes. ` : '';

  const paragraphs = [
    `# ${title}`,
    'These are the likeliest causes in a swarm. Run `swarmscope explain` with a code to read its fix.',
    listed.map((cause) => `- \`${cause.code}\`: ${cause.page.title}`).join('\n'),
    `${rest}Add \`--context\` or \`--host\` to test them against a running swarm. \`swarmscope plan\` looks for them in your files.`,
    `*The manual has more in docs/${manual}*`,
  ];
  return { code: text.toLowerCase(), title, markdown: paragraphs.join('\n\n') };
}
