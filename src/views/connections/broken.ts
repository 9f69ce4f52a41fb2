// Words broken connections for a service's row, its hover, and the notification after a change.

import type { Message } from '../../formats/message';
import { formatMessage } from '../../formats/message';
import { groupByCause } from '../../trials/connections/causes';
import type { TriedConnection } from '../../trials/connections/connection';
import { connectionKey } from '../../trials/connections/connection';
import { connectionTitle } from '../../trials/connections/words';
import { t } from '../model/l10n';
import { escapeMarkdown } from '../model/markdown';

/** The most connections that one text names. The map shows all of them. */
const maxNamed = 4;

/** The code of a failure that doesn't count yet, because a service on its way still starts or updates. */
export const unsettledCode = 'unsettled';

export const isBroken = ({ result }: TriedConnection): boolean => result === 'fails';

/** Returns the names of a connection's client, proxy and servers. */
export function servicesOn({ service, proxy, leadsTo = [] }: TriedConnection): string[] {
  return [service, proxy ?? [], leadsTo].flat();
}

function namedList(texts: readonly string[]): string {
  const distinct = [...new Set(texts)];
  const named = distinct.slice(0, maxNamed).join(', ');
  return distinct.length > maxNamed ? t('{0} and {1} more', named, distinct.length - maxNamed) : named;
}

/** Summarizes a service's broken connections for its row: "can't reach db". A shared cause is named once. */
export function brokenRowText(broken: readonly TriedConnection[]): string | undefined {
  const blamed = new Set<TriedConnection>();
  const causes = groupByCause(broken).flatMap(({ fault, connections }) => {
    if (connections.length === 1 || fault?.service === undefined || fault.kind === 'networks') return [];

    for (const connection of connections) blamed.add(connection);
    return t('{0} connections fail because of {1}', connections.length, fault.service);
  });

  const hosts: string[] = [];
  const entrances: string[] = [];
  for (const { kind, host, port, targetPort, router = '' } of broken.filter((one) => !blamed.has(one))) {
    if (kind === 'route') entrances.push(t('route {0} fails', router));
    else if (kind === 'port') entrances.push(t('port {0} fails', port ?? targetPort ?? ''));
    else hosts.push(host);
  }

  const unreached = hosts.length > 0 ? [t("can't reach {0}", namedList(hosts))] : [];
  return namedList([...causes, ...unreached, ...entrances]) || undefined;
}

/** Renders broken connections for a hover, as Markdown: each cause with its connections and its fix. */
export function brokenHover(broken: readonly TriedConnection[], isReal: boolean): string {
  if (broken.length === 0) return '';

  const words = (message: Message) => escapeMarkdown(formatMessage(message, t));
  const groups = groupByCause(broken);
  const blocks = groups.slice(0, maxNamed).map(({ cause, fix, connections }) => {
    const titles = connections.map((connection) => words(connectionTitle(connection)));
    const lines = [`**${namedList(titles)}**`, words(cause), fix && t('Fix: {0}', words(fix))];
    return lines.filter(Boolean).join('  \n');
  });

  if (groups.length > maxNamed) blocks.push(t('The map shows all broken connections.'));
  if (isReal) blocks.push(t('These results come from a copy of the swarm.'));
  return blocks.join('\n\n');
}

export interface ChangedConnections {
  /** The results before the change, if they are known. */
  readonly before: readonly TriedConnection[] | undefined;
  readonly after: readonly TriedConnection[];
  /** The names of the services that the change created or updated. */
  readonly changed: ReadonlySet<string>;
}

/**
 * Counts in one sentence the connections that a change broke, and those of its services that still fail. The earlier
 * results may be from the middle of the change, so the sentence claims nothing about them.
 */
export function brokenByChangeText({ before, after, changed }: ChangedConnections): string {
  const known = before && new Set(before.filter(isBroken).map(connectionKey));
  const isNew = (connection: TriedConnection) => known !== undefined && !known.has(connectionKey(connection));
  const isOwn = (connection: TriedConnection) => servicesOn(connection).some((name) => changed.has(name));
  const failing = after.filter((connection) => isBroken(connection) && (isNew(connection) || isOwn(connection)));

  const [first] = failing;
  if (!first) return '';
  if (failing.length === 1) return t('After this change, 1 connection fails: {0}.', shortTitle(first));

  const [group, ...otherGroups] = groupByCause(failing);
  const culprit = otherGroups.length === 0 ? group?.fault?.service : undefined;
  return culprit === undefined
    ? t('After this change, {0} connections fail.', failing.length)
    : t('After this change, {0} connections fail because of {1}.', failing.length, culprit);
}

function shortTitle(connection: TriedConnection): string {
  const { kind, service, host, port } = connection;
  if (kind === 'route' || kind === 'port') return formatMessage(connectionTitle(connection), t);
  return port === undefined ? `${service} → ${host}` : `${service} → ${host}:${port}`;
}
