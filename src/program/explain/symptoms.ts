import ipaddr from 'ipaddr.js';
import type { Cause } from '../../rules/cause';
import { maxErrorLength, symptomOfError } from '../../rules/codes';
import { isInDefaultMesh, meshAddress } from '../../rules/networks/mesh-address';
import { outsideCauses } from '../../rules/symptoms';
import { readSymptom } from '../../trials/connections/symptoms/read';
import type { Explanation } from './explanations';

/** A swarm's names have dots too, as `tasks.web` and `db.backend` do. So a name needs a country's or a usual ending. */
const publicName =
  /^(?!tasks\.)(?:[a-z\d-]+\.)+(?:(?!db|js|ts|py|rb|go)[a-z]{2}|com|net|org|edu|gov|info|biz|dev|cloud|xyz)$/;

/** Returns the causes to which the server in an error points. The client's own end, and a proxy's visitor, don't count. */
function readServer(error: string, causes: readonly Cause[]): Cause[] {
  const { answer, host = '', address = '' } = readSymptom(error, (word) => publicName.test(word)) ?? {};
  // A refusal shows that the address was reached.
  if (isInDefaultMesh(address) && answer !== 'refused' && answer !== 'dropped') return [meshAddress];

  const isOutside = ipaddr.isValid(address) ? ipaddr.parse(address).range() === 'unicast' : publicName.test(host);
  return isOutside ? outsideCauses.filter((cause) => causes.includes(cause)) : [];
}

/** Returns the causes to which an error points, the likeliest first. A symptom with one cause points to it. */
function findPointedCauses(error: string, causes: readonly Cause[]): Cause[] {
  if (causes.length === 1) return [...causes];

  const ofServer = readServer(error, causes);
  const suggested = causes.filter(({ suggestedBy }) => suggestedBy?.test(error));
  return [...new Set(ofServer.includes(meshAddress) ? [...ofServer, ...suggested] : [...suggested, ...ofServer])];
}

const listCauses = (causes: readonly Cause[]): string =>
  causes.map((cause) => `- \`${cause.code}\`: ${cause.page.title}`).join('\n');

/** Returns a page with the causes to which a text points. If it points to none, the page says how to find out. */
export function explainSymptom(text: string, listsAll = false): Explanation | undefined {
  const symptom = symptomOfError(text);
  if (!symptom) return undefined;

  const { title, manual, answer, causes } = symptom;
  const pointed = findPointedCauses(text.slice(0, maxErrorLength), causes);
  const others = causes.filter((cause) => !pointed.includes(cause));
  const command = answer ? "swarmscope explain --context NAME 'ERROR'" : 'swarmscope doctor --context NAME';
  const test = `\`\`\`sh\n${command}\n\`\`\``;

  const unknown = [
    'The text doesn’t show the cause. To find it, test your swarm:',
    test,
    'Any of these can have this symptom. `swarmscope plan` looks for them in your files.',
    listCauses(causes),
  ];
  const rest = listsAll
    ? ['These can have the symptom too:', listCauses(others)]
    : ['Add `--all` to list the other causes.'];
  const known = [
    'The text points to the following, but doesn’t prove it:',
    listCauses(pointed),
    'To be sure, test your swarm:',
    test,
    ...(others.length > 0 ? rest : []),
  ];

  const paragraphs = [
    `# ${title}`,
    ...(pointed.length > 0 ? known : unknown),
    `*Run \`swarmscope explain\` with a code to read its fix. The manual has more in docs/${manual}*`,
  ];
  return { code: text.toLowerCase(), title, markdown: paragraphs.join('\n\n') };
}
