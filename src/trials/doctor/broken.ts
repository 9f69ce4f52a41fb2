// Turns the results of connection tests into the doctor's findings.
import type { Finding, Observation } from '../../diagnosis';
import { causeOf } from '../../diagnosis/causes';
import { aboutService } from '../../diagnosis/finding';
import { editFix, joinSentences } from '../../diagnosis/fixes';
import { stackOf } from '../../diagnosis/observation';
import { replicasOf } from '../../diagnosis/slots';
import { groupBy } from '../../formats/collections';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { TriedConnection } from '../connections/connection';
import {
  connectionCodes,
  connectionLine,
  connectionTitle,
  distinctBrokenConnections,
  reasonLines,
} from '../connections/words';
import type { Risk } from './risks';
import { failuresByService } from './risks';

/** Adds a warning for each broken connection. The connection of a failing client goes into that client's finding. */
export function withBrokenConnections(
  findings: readonly Finding[],
  connections: readonly TriedConnection[],
  { services = [] }: Observation,
): Finding[] {
  const byName = new Map(services.map((service) => [service.Spec.Name, service]));
  const failures = failuresByService(findings);
  const reported = new Set(findings.flatMap(({ code, services = [] }) => services.map((id) => `${code} ${id}`)));
  const isReported = (connection: TriedConnection) => {
    const servers = (connection.leadsTo ?? []).flatMap((name) => byName.get(name) ?? []);
    // If the server has replicas but no running task, another finding already reports that.
    if (connection.code === 'no-task') return servers.some((server) => replicasOf(server) > 0);
    return connectionCodes(connection).some((code) => servers.some(({ ID }) => reported.has(`${code} ${ID}`)));
  };
  const failureOf = ({ kind, service }: TriedConnection) =>
    kind === 'reference' || kind === 'upstream' ? failures.get(byName.get(service)?.ID ?? '') : undefined;
  const broken = distinctBrokenConnections(connections).filter(
    (connection) => byName.has(connection.service) && !isReported(connection),
  );
  const byClient = groupBy(broken, failureOf);
  const unserved = groupBy(
    connections.filter((connection) => connection.code === 'no-task' && isReported(connection)),
    failureOf,
  );
  const explained = findings.map((finding): Finding => {
    const own = byClient.get(finding) ?? [];
    const down = finding.code === 'mutual-wait' ? [] : (unserved.get(finding) ?? []);
    if (own.length + down.length === 0) return finding;
    const evidence = [
      ...finding.evidence,
      ...own.map((connection) =>
        say('A connection fails on a simulated copy of the swarm: {0}', [connectionLine(connection)]),
      ),
      ...down.map((connection) => say('A server that the service needs is down: {0}', [connectionTitle(connection)])),
    ];
    return { ...finding, evidence, fix: joinSentences(finding.fix, own[0]?.fix), question: own[0]?.question };
  });
  const warnings = (byClient.get(undefined) ?? []).map((connection): Finding => {
    const service = byName.get(connection.service)!;
    const cause = causeOf('broken-connection', connectionTitle(connection), connection.cause!);
    return {
      ...cause,
      ...editFix(connection.fix ?? cause.fix, stackOf(service)),
      otherCodes: connectionCodes(connection),
      severity: 'warning',
      subject: aboutService(service),
      evidence: [say('This result comes from a simulated copy. No request was sent to your running services.')],
      services: [connection.service, ...(connection.leadsTo ?? [])].flatMap((name) => byName.get(name)?.ID ?? []),
      question: connection.question,
    };
  });
  return [...explained, ...warnings];
}

/** Drops the findings of `check` that a broken connection already reports. */
export function withoutConnectionRisks(risks: readonly Risk[], connections: readonly TriedConnection[]): Risk[] {
  const broken = groupBy(
    connections.filter(({ result }) => result === 'fails'),
    ({ service }) => service,
  );
  // A broken connection also covers check's `unknown-name` for the same host, which the copy may resolve because it
  // contains all stacks.
  const shows = (connection: TriedConnection, { code, host }: Risk) =>
    connection.kind === 'reference'
      ? [...connectionCodes(connection), 'unknown-name'].includes(code) && host === connection.host
      : connectionCodes(connection).includes(code);
  return risks.filter((risk) => !broken.get(risk.name)?.some((connection) => shows(connection, risk)));
}

/** Returns one line for each reason why connections weren't checked, and for each doubt that a partial result names. */
export function uncheckedConnections(connections: readonly TriedConnection[]): Message[] {
  const open = connections.filter(({ result, code }) => result === 'not checked' && code !== 'no-task');
  const partial = connections.filter(({ isPartial, code }) => isPartial && code);

  return [
    ...reasonLines(open, (line) => say("A connection wasn't checked: {0}", [line])),
    ...reasonLines(partial).map((line) => say('Partly checked: {0}', [line])),
  ];
}
