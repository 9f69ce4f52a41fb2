// No spec has a `container_name`, so only the rules know that a host name was meant for one.
import type { Message } from '../../formats/message';
import type { FileProblem } from '../../stack/checks';
import { scopedName } from '../../stack/convert/namespace';
import type { TriedConnection } from '../connections/connection';
import { plannedConnections } from '../plan/connections';
import type { Plan } from '../plan/plan';

/** Lets the new connections fail that the trial left undecided, if they call a name that a swarm ignores. */
export function failIgnoredNames(plan: Plan, found: readonly FileProblem[], words: (message: Message) => string): Plan {
  const findings = found.filter(({ code }) => code === 'ignored-name');
  if (!plan.compared || findings.length === 0) return plan;

  const connections = plan.compared.connections.map((connection): TriedConnection => {
    const { result, code, before, service, host } = connection;
    const finding = findings.find((one) => scopedName(plan.stack, one.entry ?? '') === service && one.host === host);
    if (!finding || result !== 'not checked' || code !== 'unknown-name' || before !== undefined) return connection;

    return { ...connection, result: 'fails', cause: finding.message, fix: finding.fixes[0]?.title };
  });

  const compared = { ...plan.compared, connections };
  return { ...plan, ...plannedConnections(compared, words), compared };
}
