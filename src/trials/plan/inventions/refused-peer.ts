// Recognizes a task that failed because the copy doesn't know where another service listens.
import { standIn } from '../../../simulation/daemon/agent/stand-in';
import { CopyView } from '../../connections/copy-view';
import type { TrialCluster } from '../../copy/trial-cluster';
import type { TaskEnd } from '../../copy/waiting-tasks';

const refusal = /ECONNREFUSED|connection refused|(?:failed to|can['\u2019]t|could(?: not|n['\u2019]t)) connect/i;
const hostOrAddress = /\w(?:[\w.-]*\w)?/g;

/** Returns the service that refused a task's connection, if we only imitate it without knowing its program. */
export function unknownRefuser(trial: TrialCluster, client: string, { output }: TaskEnd): string | undefined {
  if (!refusal.test(output)) return undefined;

  const copy = new CopyView(trial);
  const service = copy.service(client);
  const named = (output.match(hostOrAddress) ?? []).flatMap(
    (word) => copy.ownerOf(word) ?? copy.names.near(service, word).map(({ Spec }) => Spec.Name),
  );
  return named.find(
    (name) =>
      name !== client &&
      copy.tasksOf(name).some(({ container }) => container.definition.unknown || container.argv.includes(standIn)),
  );
}
