// Lists the releases of a stack with what each has changed, for `swarmscope history` and the editor.
import { summarizeFacts } from '../stack/releases/facts';
import { recordName, resultLabel } from '../stack/releases/labels';
import type { ReleaseRecord } from '../stack/releases/record';
import { runsRelease } from '../stack/releases/state';
import { compareStates, describeCommit, describeTime } from '../stack/releases/words';
import type { History } from './history';
import { findHeldRecord } from './ownership';

export type ListedRelease = ReturnType<typeof listReleases>[number];

/** The newest comes first. The changes of a release are unknown if the one before it is gone. */
export function listReleases({ stack, cluster, records, state }: History, showValues: boolean) {
  const held = findHeldRecord(cluster, stack, Date);
  const isBeingSent = ({ number }: ReleaseRecord) =>
    held?.Spec.Name === recordName(stack, number) && held.Spec.Labels?.[resultLabel] === 'sending';

  const listed = records.map((record, at) => {
    const { number, time, sender, commit, restores, services } = record;
    const before = records[at - 1]?.number === number - 1 ? records[at - 1] : undefined;
    return {
      number,
      time,
      sender,
      commit: commit && { hash: commit.hash, hasEdits: commit.hasEdits },
      restores,
      requests: record.requests,
      result: isBeingSent(record) ? 'sending' : summarizeFacts(record),
      isRunning: at === records.length - 1 && runsRelease(state, record),
      changes: before || number === 1 ? compareStates(before?.services ?? [], services, showValues) : undefined,
      words: [describeTime(record), sender, describeCommit(record)],
    };
  });
  return listed.reverse();
}
