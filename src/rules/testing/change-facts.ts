// The facts of a change to one service, for the tests of single rules.

import type { Problem } from '../../problems/problem';
import type { ChangedService, TrialService } from '../../stack/change/changed-service';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';

export function factsOf(service: ChangedService, more: Partial<ChangeFacts> = {}, isReplaced = true): ChangeFacts {
  const rollout = { updates: isReplaced ? [{}] : [] };
  return { isTried: true, services: [{ ...service, rollout, starts: true } as unknown as TrialService], ...more };
}

export const problemsOnCopy = (facts: ChangeFacts, ...causes: Cause[]): Problem[] =>
  causes.flatMap(({ onCopy }) => [...(onCopy?.(facts) ?? [])]);
