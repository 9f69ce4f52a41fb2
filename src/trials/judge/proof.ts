// Says whether a fact proves a problem. Only then may it stop a release.

import type { Problem } from '../../problems/problem';
import { firstService } from '../../problems/problem';
import { causeOf } from '../../rules/codes';
import { findProof } from '../../rules/proofs';
import type { ImageFacts } from '../../simulation/daemon/images/facts';
import type { Facts } from './facts';

/**
 * True for a rule's conclusion that lacks the proof of its cause. What a swarm or its copy shows is no conclusion, and a
 * trial has already turned the failures that rest on its own gaps into doubts.
 */
export function lacksProof(problem: Problem, { images }: Facts): boolean {
  const cause = causeOf(problem);
  if (!cause || (problem.kind !== 'file' && problem.kind !== 'effect')) return false;

  const proof = findProof(cause);
  const image = images?.get(problem.server ?? firstService(problem) ?? '');
  if (proof === 'server') return image !== undefined && !runsKnownServer(image);
  if (proof === 'programs') return image !== undefined && image.programs === undefined;
  return proof === undefined || proof === 'run';
}

/** A name such as `acme/postgres` is only a hint. A built image stays unknown if its Dockerfile changes the server. */
function runsKnownServer({ definition, family }: ImageFacts): boolean {
  if (definition && !definition.unknown) return true;

  const source = family?.source.kind;
  return !definition?.parent && source !== undefined && source !== 'name' && source !== 'other-tag';
}
