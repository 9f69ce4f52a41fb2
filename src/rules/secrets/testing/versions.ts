// A finder for the rules about the versions that `deploy` has chosen.
import type { Version } from '../../../stack/releases/versions';
import type { Cause } from '../../cause';
import type { ChangeFacts } from '../../on-copy';
import { onCopy } from '../../testing/finders';

export interface VersionedDeployment extends Partial<ChangeFacts> {
  /** What differs from the first version of the secret `shop_key`. */
  readonly version: Partial<Version>;
}

export const withVersion =
  (cause: Cause) =>
  ({ version, ...facts }: VersionedDeployment): string[] => {
    const first = { kind: 'secrets', key: 'key', declared: 'shop_key', name: 'shop_key', file: 'key.txt' } as const;
    return onCopy(cause)({
      isTried: true,
      services: [],
      stack: 'shop',
      versions: [{ ...first, ...version }],
      ...facts,
    });
  };
