// A finder for the tests of a failed connection.
import type { NetworkResource } from '../../../api';
import { english } from '../../../formats/message';
import type { Cause } from '../../cause';
import type { LocatedSymptom } from '../../connection-symptom';
import type { ExaminedSwarm } from '../../in-swarm';

export interface FailedConnection extends Omit<LocatedSymptom, 'target' | 'isGuess' | 'clientNodes'> {
  readonly swarm?: Partial<ExaminedSwarm>;
}

export const overlay = (Name: string) => ({ Id: Name, Name, Driver: 'overlay', Attachable: false }) as NetworkResource;

/** The text starts with `confirmed`, `undecided` or the odds. A cause that is ruled out has none. */
export const inSymptom =
  ({ test }: Cause) =>
  ({ swarm, ...connection }: FailedConnection): string[] => {
    const symptom = { ...connection, target: connection.address ?? '', isGuess: false, clientNodes: [] };
    const verdict = test?.(symptom, { now: 0, ...swarm }) ?? 'ruled-out';
    if (verdict === 'ruled-out') return [];

    return 'confirmed' in verdict
      ? [`confirmed: ${english(verdict.confirmed)}\nFIX: ${english(verdict.fix)}`]
      : [`${verdict.odds ?? 'undecided'}: ${english(verdict.undecided)}`];
  };
