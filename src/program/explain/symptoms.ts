// What people see when something is wrong, with the codes of its usual causes.
import type { Explanation } from './explanations';

interface Symptom {
  readonly title: string;
  /** Matches the symptom in lower case, also inside a pasted line of a log. */
  readonly words: RegExp;
  readonly codes: readonly string[];
  /** The page of the manual that helps. */
  readonly page: string;
}

export const symptoms: readonly Symptom[] = [
  {
    title: 'A proxy answers 502 Bad Gateway',
    words: /\b502\b|bad gateway/,
    codes: ['port-not-served', 'loopback-only', 'outdated-task-list', 'cached-address'],
    page: 'network-troubles.md#proxies',
  },
  {
    title: 'A proxy answers 503 Service Unavailable',
    words: /\b503\b|service unavailable|no available server/,
    codes: ['no-task', 'proxy-health-check'],
    page: 'doctor.md',
  },
  {
    title: 'A proxy answers 504 Gateway Timeout',
    words: /\b504\b|gateway time-?out/,
    codes: ['wrong-network', 'data-port-closed', 'cached-address'],
    page: 'network-troubles.md#proxies',
  },
  {
    title: 'A proxy answers 404 Not Found',
    words: /\b404\b|page not found/,
    codes: ['misplaced-labels', 'missing-port-label', 'proxy-error', 'no-route', 'old-client'],
    page: 'connections.md',
  },
  {
    title: 'A name doesn’t resolve',
    words: /nxdomain|enotfound|eai_again|no such host|host not found|bad address|resolve host|service not known/,
    codes: ['no-shared-network', 'unknown-name', 'ignored-name', 'no-task', 'gossip-port-closed'],
    page: 'network-troubles.md#follow-a-request',
  },
  {
    title: 'A connection is refused',
    words: /econnrefused|connection refused/,
    codes: ['port-not-served', 'loopback-only', 'own-localhost', 'no-ipvs'],
    page: 'network-troubles.md#follow-a-request',
  },
  {
    title: 'A connection hangs or times out',
    words: /etimedout|(?<!-)\b(?:timeout|timed out|hangs?)\b(?!-)/,
    codes: ['data-port-closed', 'large-packets', 'checksum-offload', 'idle-timeout'],
    page: 'network-troubles.md#between-nodes',
  },
  {
    title: 'A task doesn’t start',
    words: /\bpending\b(?!-)|no suitable node|no such image|\b0\/\d/,
    codes: ['no-suitable-node', 'no-registry-auth', 'subnet-full'],
    page: 'doctor.md',
  },
];

/** Returns a page that leads from a symptom to the pages of its causes. */
export function explainSymptom(text: string, all: ReadonlyMap<string, Explanation>): Explanation | undefined {
  const symptom = symptoms.find(({ words }) => words.test(text));
  if (!symptom) return undefined;

  const { title, codes, page } = symptom;
  const paragraphs = [
    `# ${title}`,
    'These are the usual causes. Run `swarmscope explain` with a code to read its fix.',
    codes.map((code) => `- \`${code}\`: ${all.get(code)?.title}`).join('\n'),
    '`swarmscope doctor` looks for the cause in a running swarm, and `swarmscope plan` in your files.',
    `*The manual has more in docs/${page}*`,
  ];
  return { code: text, title, markdown: paragraphs.join('\n\n') };
}
