// The rows of the connections that a service declares.

import type { Service } from '../../../api';
import { formatMessage } from '../../../formats/message';
import { noTask } from '../../../rules/connections/no-task';
import { noSharedNetwork } from '../../../rules/names/no-shared-network';
import { unknownName } from '../../../rules/names/unknown-name';
import { portNotServed } from '../../../rules/ports/port-not-served';
import { loginRefused } from '../../../rules/secrets/login-refused';
import type { ConnectionQuestion, TriedConnection } from '../../../trials/connections/connection';
import { connectionTitle, openReason } from '../../../trials/connections/words';
import { brokenHover, isBroken } from '../../connections/broken';
import { findBrowserUrl } from '../../connections/browser-url';
import type { ClusterModel } from '../cluster-model';
import { t } from '../l10n';
import { escapeMarkdown } from '../markdown';
import { termHovers } from '../terms';
import type { Row } from './rows';
import { byName, colors } from './rows';

/** A service with more connections than this folds those that don't fail, so that its tasks stay in sight. */
const mostUnfolded = 4;

const icons = { reference: 'arrow-right', upstream: 'arrow-right', route: 'globe', port: 'plug' };

const codesOfHost = new Set([noSharedNetwork.code, unknownName.code, noTask.code]);

const isOutgoing = ({ kind }: TriedConnection): boolean => kind === 'reference' || kind === 'upstream';

/** Returns the rows beneath a service: the failing connections, and then the others or their group. */
export function connectionRows(model: ClusterModel, parent: Row, service: Service): Row[] {
  const rows = allRows(model, parent, service);
  const others = rows.filter((row) => !isFailing(row));
  if (others.length <= mostUnfolded) return rows;

  const group: Row = {
    id: `${parent.id}/connections`,
    kind: 'connections',
    object: parent.object,
    label: others.length < rows.length ? t('Other connections') : t('Connections'),
    description: String(others.length),
    icon: { name: 'arrow-swap', color: colors.off },
    context: ' connections ',
    folding: 'folded',
  };
  return [...rows.filter(isFailing), group];
}

/** Returns the rows in a service's group of connections. */
export const foldedConnectionRows = (model: ClusterModel, group: Row, service: Service): Row[] =>
  allRows(model, group, service).filter((row) => !isFailing(row));

/** Returns the DNS query for the first of these connections that has one. Names that the service calls come first. */
export function firstQuestion(connections: readonly TriedConnection[]): ConnectionQuestion | undefined {
  const outgoing = connections.find(isOutgoing);
  if (!outgoing) return connections.find(({ question }) => question)?.question;

  return outgoing.question ?? { from: outgoing.service, name: outgoing.host, port: outgoing.port };
}

export function connectionTooltip(model: ClusterModel, connection: TriedConnection): string {
  const isCurrent = model.health.isCurrent(connection);
  if (isCurrent && isBroken(connection)) return brokenHover([connection], !model.simulated);

  const title = formatMessage(connectionTitle(connection), t);
  const hasReason = connection.cause !== undefined || connection.isPartial;
  const lines = isCurrent
    ? [resultText(connection), hasReason && formatMessage(openReason(connection), t), resultHover(connection)]
    : [t('Outdated: testing the connections again…')];
  const body = lines.flatMap((line) => (line ? escapeMarkdown(line) : []));

  const origin = model.simulated ? '' : `\n\n${t('These results come from a copy of the swarm.')}`;
  return [`**${escapeMarkdown(title)}**`, ...body].join('  \n') + origin;
}

const isFailing = ({ connection }: Row): boolean => connection !== undefined && isBroken(connection);

/** Returns one row for each address, with the worst result of the connections that lead there. */
function allRows(model: ClusterModel, parent: Row, service: Service): Row[] {
  const worst = new Map<string, TriedConnection>();
  for (const connection of model.health.connectionsOf(service)) {
    const label = labelOf(connection);
    const known = worst.get(label);
    if (!known || severityOf(connection) > severityOf(known)) worst.set(label, connection);
  }

  const rank = (connection: TriedConnection) => 2 * Number(isBroken(connection)) + Number(isOutgoing(connection));
  return [...worst]
    .sort(([label, one], [otherLabel, other]) => rank(other) - rank(one) || byName(label, otherLabel))
    .map(([label, connection]) => connectionRow(model, `${parent.id}/connection:${label}`, connection));
}

function connectionRow(model: ClusterModel, id: string, connection: TriedConnection): Row {
  const isCurrent = model.health.isCurrent(connection);
  const fails = isCurrent && isBroken(connection);
  const dnsQuestion = firstQuestion([connection]);
  const tags = [
    'connection',
    isCurrent && connection.mayBeRepaired && 'repairable',
    dnsQuestion && 'dns',
    findBrowserUrl(model, connection) && 'url',
  ];

  return {
    id,
    kind: 'connection',
    connection,
    dnsQuestion,
    label: labelOf(connection),
    description: isCurrent ? resultText(connection) : t('testing…'),
    icon: { name: fails ? 'error' : icons[connection.kind], color: isCurrent ? colorOf(connection) : colors.off },
    context: ` ${tags.filter(Boolean).join(' ')} `,
    folding: 'none',
  };
}

/** Omits the port if it plays no part in the failure, which leaves room for the cause. */
function labelOf({ kind, host, port, targetPort, router, code }: TriedConnection): string {
  if (kind === 'route') return t('Route {0}', router ?? host);
  if (kind === 'port') return t('Port {0}', port ?? targetPort ?? '');
  return port === undefined || codesOfHost.has(code ?? '') ? host : `${host}:${port}`;
}

export function severityOf({ result, isPartial }: TriedConnection): number {
  if (result === 'works') return isPartial ? 1 : 0;
  return result === 'fails' ? 3 : 2;
}

/** Returns the colour that the connection's arrow has on the map. */
export function colorOf({ result, isPartial }: TriedConnection): string {
  if (result === 'works') return isPartial ? colors.busy : colors.good;
  return result === 'fails' ? colors.bad : colors.off;
}

export const resultHover = ({ result, isPartial }: TriedConnection): string | undefined =>
  result === 'works' && isPartial ? termHovers.partlyChecked() : undefined;

/** Words a result. The usual causes of a failure have a few words of their own. */
export function resultText({ result, isPartial, code }: TriedConnection): string {
  if (result === 'works') return isPartial ? t('partly checked') : t('works');
  if (result === 'not checked') return t('not checked');

  switch (code) {
    case noSharedNetwork.code:
      return t('no shared network');
    case unknownName.code:
      return t('unknown name');
    case portNotServed.code:
      return t('wrong port');
    case loginRefused.code:
      return t('login refused');
    case noTask.code:
      return t('no running task');
    default:
      return t('fails');
  }
}
