// Words a release, and what it has changed.

import type { ServiceSpec } from '../../api';
import { withContainer } from '../../api/spec-edits';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { imageOf, withoutDigest } from '../change/specs';
import type { ServiceChange } from '../compare/compare-stack';
import { changedFields } from '../compare/compare-stack';
import { emptyConfig } from '../compose/load';
import type { RequestCount } from './facts';
import type { ReleaseRecord } from './record';
import type { StackState } from './state';
import { listChangedServices, specsByName } from './state';

export const describeTime = ({ time }: ReleaseRecord): string => `${time.slice(0, 19).replace('T', ' ')} UTC`;

/** Git marks a work tree with uncommitted edits in the same way. */
export const describeCommit = ({ commit }: ReleaseRecord): string =>
  commit ? commit.hash.slice(0, 7) + (commit.hasEdits ? '-dirty' : '') : '';

/** Returns words such as "release 4 (ci@runner, 2027-01-05 10:00:00 UTC, 1a2b3c4)". */
export function describeRecord(record: ReleaseRecord): Message {
  const { number, sender, isFound } = record;
  const details = [sender, describeTime(record), describeCommit(record)].filter(Boolean).join(', ');
  return isFound
    ? say('release {0} (made by another tool, {1})', number, details)
    : say('release {0} ({1})', number, details);
}

export function describeRequests({ total, failed, seconds, isComplete }: RequestCount): Message {
  if (failed === 0)
    return isComplete
      ? say('Visitors: no request failed, out of {0}.', total)
      : say('Visitors: no failure in the part that the log has, out of {0}.', total);

  const count = isComplete ? String(failed) : `${failed}+`;
  return count === '1'
    ? say('Visitors: 1 request failed, out of {0}.', total)
    : say('Visitors: {0} requests failed in {1} s, out of {2}.', count, seconds, total);
}

export const withoutPin = (spec: ServiceSpec): ServiceSpec =>
  withContainer(spec, { Image: withoutDigest(imageOf(spec.TaskTemplate)) });

/** Lists the services that differ between two states, by their full names. A digest shows only if the tag stays. */
export function compareStates(before: StackState, after: StackState, showValues = false): ServiceChange[] {
  const old = specsByName(before);
  const now = specsByName(after);
  const tagOf = ({ TaskTemplate }: ServiceSpec) => withoutDigest(imageOf(TaskTemplate));

  return listChangedServices(before, after).map((service): ServiceChange => {
    const from = old.get(service);
    const to = now.get(service);
    if (!to) return { service, change: 'remove', fields: [] };
    if (!from) return { service, change: 'create', fields: [{ path: ['image'], new: tagOf(to) }] };

    const [one, other] = tagOf(from) === tagOf(to) ? [from, to] : [withoutPin(from), withoutPin(to)];
    return { service, change: 'update', fields: changedFields(one, other, emptyConfig, '', new Map(), showValues) };
  });
}
