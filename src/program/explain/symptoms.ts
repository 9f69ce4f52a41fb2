// What people see when something is wrong, with its usual causes.

import type { Cause } from '../../rules/cause';
import { idleTimeout } from '../../rules/connections/idle-timeout';
import { noTask } from '../../rules/connections/no-task';
import { noRegistryAuth } from '../../rules/images/no-registry-auth';
import { ignoredName } from '../../rules/names/ignored-name';
import { noSharedNetwork } from '../../rules/names/no-shared-network';
import { ownLocalhost } from '../../rules/names/own-localhost';
import { unknownName } from '../../rules/names/unknown-name';
import { checksumOffload } from '../../rules/networks/checksum-offload';
import { dataPortClosed } from '../../rules/networks/data-port-closed';
import { gossipPortClosed } from '../../rules/networks/gossip-port-closed';
import { largePackets } from '../../rules/networks/large-packets';
import { noIpvs } from '../../rules/networks/no-ipvs';
import { subnetFull } from '../../rules/networks/subnet-full';
import { noSuitableNode } from '../../rules/placement/no-suitable-node';
import { loopbackOnly } from '../../rules/ports/loopback-only';
import { portNotServed } from '../../rules/ports/port-not-served';
import { cachedAddress } from '../../rules/routes/cached-address';
import { misplacedLabels } from '../../rules/routes/misplaced-labels';
import { missingPortLabel } from '../../rules/routes/missing-port-label';
import { noRoute } from '../../rules/routes/no-route';
import { oldClient } from '../../rules/routes/old-client';
import { outdatedTaskList } from '../../rules/routes/outdated-task-list';
import { proxyError } from '../../rules/routes/proxy-error';
import { proxyHealthCheck } from '../../rules/routes/proxy-health-check';
import { wrongNetwork } from '../../rules/routes/wrong-network';
import type { Explanation } from './explanations';

interface Symptom {
  readonly title: string;
  /** Matches the symptom in lower case, also inside a pasted line of a log. */
  readonly words: RegExp;
  readonly causes: readonly Cause[];
  /** The page of the manual that helps. */
  readonly page: string;
}

export const symptoms: readonly Symptom[] = [
  {
    title: 'A proxy answers 502 Bad Gateway',
    words: /\b502\b|bad gateway/,
    causes: [portNotServed, loopbackOnly, outdatedTaskList, cachedAddress],
    page: 'network-troubles.md#proxies',
  },
  {
    title: 'A proxy answers 503 Service Unavailable',
    words: /\b503\b|service unavailable|no available server/,
    causes: [noTask, proxyHealthCheck],
    page: 'doctor.md',
  },
  {
    title: 'A proxy answers 504 Gateway Timeout',
    words: /\b504\b|gateway time-?out/,
    causes: [wrongNetwork, dataPortClosed, cachedAddress],
    page: 'network-troubles.md#proxies',
  },
  {
    title: 'A proxy answers 404 Not Found',
    words: /\b404\b|page not found/,
    causes: [misplacedLabels, missingPortLabel, proxyError, noRoute, oldClient],
    page: 'connections.md',
  },
  {
    title: 'A name doesn’t resolve',
    words: /nxdomain|enotfound|eai_again|no such host|host not found|bad address|resolve host|service not known/,
    causes: [noSharedNetwork, unknownName, ignoredName, noTask, gossipPortClosed],
    page: 'network-troubles.md#follow-a-request',
  },
  {
    title: 'A connection is refused',
    words: /econnrefused|connection refused/,
    causes: [portNotServed, loopbackOnly, ownLocalhost, noIpvs],
    page: 'network-troubles.md#follow-a-request',
  },
  {
    title: 'A connection hangs or times out',
    words: /etimedout|(?<!-)\b(?:timeout|timed out|hangs?)\b(?!-)/,
    causes: [dataPortClosed, largePackets, checksumOffload, idleTimeout],
    page: 'network-troubles.md#between-nodes',
  },
  {
    title: 'A task doesn’t start',
    words: /\bpending\b(?!-)|no suitable node|no such image|\b0\/\d/,
    causes: [noSuitableNode, noRegistryAuth, subnetFull],
    page: 'doctor.md',
  },
];

/** Returns a page that leads from a symptom to the pages of its causes. */
export function explainSymptom(text: string): Explanation | undefined {
  const symptom = symptoms.find(({ words }) => words.test(text));
  if (!symptom) return undefined;

  const { title, causes, page } = symptom;
  const paragraphs = [
    `# ${title}`,
    'These are the usual causes. Run `swarmscope explain` with a code to read its fix.',
    causes.map((cause) => `- \`${cause.code}\`: ${cause.page.title}`).join('\n'),
    '`swarmscope doctor` looks for the cause in a running swarm, and `swarmscope plan` in your files.',
    `*The manual has more in docs/${page}*`,
  ];
  return { code: text, title, markdown: paragraphs.join('\n\n') };
}
