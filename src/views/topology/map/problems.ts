// The problems beside a map: one for each cause, grouped as the reports group them.
import type { Message } from '../../../formats/message';
import { groupByCause } from '../../../trials/connections/causes';
import type { TriedConnection } from '../../../trials/connections/connection';
import { culpritOf } from '../../../trials/connections/map/connection-map';
import { connectionTitle } from '../../../trials/connections/words';
import { t } from '../../model/l10n';
import type { MapProblem } from '../protocol';

/** `firstID` is the ID of the first connection, and the others count up from it. */
export function connectionProblems(
  connections: readonly TriedConnection[],
  firstID: number,
  words: (message: Message) => string,
): MapProblem[] {
  const failing = connections.flatMap((one, index) => (one.result === 'fails' ? { ...one, id: firstID + index } : []));
  const groups = groupByCause(failing).sort((a, b) => b.connections.length - a.connections.length);

  return groups.map(({ cause, fix, connections: same }) => {
    const [first, second] = same;
    return {
      title: first && !second ? words(connectionTitle(first)) : t('{0} connections fail', same.length),
      cause: words(cause),
      fix: fix && words(fix),
      services: [...new Set(same.map(culpritOf))],
      connections: same.map(({ id }) => id),
    };
  });
}
