// Says what proves the problems of each cause.
import type { Cause, Proof } from './cause';
import { families } from './list';

/** In the other families, a cause names its own proof. */
const ofFamilies: Readonly<Record<string, Proof | undefined>> = {
  syntax: 'docker',
  variables: 'files',
  secrets: 'credentials',
  networks: 'docker',
  data: 'data',
  placement: 'docker',
  updates: 'swarm',
  nodes: 'swarm',
} satisfies Partial<Record<keyof typeof families, Proof>>;

const usualProofs = new Map(
  Object.entries(families).flatMap(([family, causes]) => causes.map((cause) => [cause, ofFamilies[family]] as const)),
);

export const findProof = (cause: Cause): Proof | undefined => cause.provenBy ?? usualProofs.get(cause);
