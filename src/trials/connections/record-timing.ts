// A node forgets a network's stale DNS records when its only task there is replaced (ORCH-125). If the records change
// in the same deployment, timing decides which ones the node learns when it joins again.
import { say } from '../../formats/message';
import { staleAlias } from '../../rules/names/stale-alias';
import type { Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import { notChecked } from './outcomes';

/** Withdraws a success, or a failure by a stale alias, that rests on the moment at which the client's node joined. */
export function doubtTiming({ earlier }: CopyView, task: RunningTask, host: string, outcome: Outcome): Outcome {
  const restsOnRecords = outcome.result === 'works' || outcome.code === staleAlias.code;
  if (!earlier || !restsOnRecords || !dependsOnJoinTime(task, host, earlier)) return outcome;

  const cause = say(
    'Whether {0} resolves correctly depends on timing. A node keeps the old DNS records unless it leaves the network during the update.',
    host,
  );
  return { ...outcome, ...notChecked(cause, undefined, 'send-request') };
}

function dependsOnJoinTime({ engine, container }: RunningTask, host: string, earlier: CopyView): boolean {
  const endpoints = container.sandbox?.endpoints ?? [];
  return endpoints.some(({ networkID, networkName }) => {
    const name = dropSuffix(dropSuffix(host, '.'), `.${networkName}`);
    return engine.cluster.fabric.dependsOnJoinTime(engine.name, networkID, name, earlier.clock * 1_000);
  });
}

const dropSuffix = (text: string, suffix: string): string =>
  text.endsWith(suffix) ? text.slice(0, -suffix.length) : text;
