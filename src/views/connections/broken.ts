// Words broken connections for a service's row, its hover, and the notification after a change.
import type { Message } from '../../formats/message';
import { formatMessage } from '../../formats/message';
import type { TriedConnection } from '../../trials/connections/connection';
import { connectionKey } from '../../trials/connections/connection';
import { connectionTitle, distinctBrokenConnections } from '../../trials/connections/words';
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

/** Summarizes a service's broken connections for its row: "can't reach db". */
export function brokenRowText(broken: readonly TriedConnection[]): string | undefined {
  const hosts: string[] = [];
  const entrances: string[] = [];
  for (const { kind, host, port, targetPort, router = '' } of broken) {
    if (kind === 'route') entrances.push(t('route {0} fails', router));
    else if (kind === 'port') entrances.push(t('port {0} fails', port ?? targetPort ?? ''));
    else hosts.push(host);
  }

  const unreached = hosts.length > 0 ? [t("can't reach {0}", namedList(hosts))] : [];
  return namedList([...unreached, ...entrances]) || undefined;
}

/** Renders the start of a service's hover as Markdown: each broken connection with its cause and fix. */
export function brokenHover(broken: readonly TriedConnection[], isReal: boolean): string {
  if (broken.length === 0) return '';

  const words = (message: Message) => escapeMarkdown(formatMessage(message, t));
  const distinct = distinctBrokenConnections(broken);
  const blocks = distinct.slice(0, maxNamed).map((connection) => {
    const { cause, fix } = connection;
    const lines = [
      `**${words(connectionTitle(connection))}**`,
      cause && words(cause),
      fix && t('Fix: {0}', words(fix)),
    ];
    return lines.filter(Boolean).join('  \n');
  });

  if (distinct.length > maxNamed) blocks.push(t('The topology shows all broken connections.'));
  if (isReal) blocks.push(t('These results come from a copy of the swarm.'));
  return [...blocks, '---\n\n'].join('\n\n');
}

export interface ChangedConnections {
  /** The results before the change, if they are known. */
  readonly before: readonly TriedConnection[] | undefined;
  readonly after: readonly TriedConnection[];
  /** The names of the services that the change created or updated. */
  readonly changed: ReadonlySet<string>;
}

/** Names the connections that a change broke, and those of its services that stay broken. */
export function brokenByChangeText({ before, after, changed }: ChangedConnections): string {
  const failing = after.filter(isBroken);
  const own = failing.filter((connection) => servicesOn(connection).some((name) => changed.has(name)));
  const named = (connections: readonly TriedConnection[]) => namedList(connections.map(shortTitle));
  if (!before) return own.length > 0 ? t('Broken connections: {0}.', named(own)) : '';

  const known = new Set(before.filter(isBroken).map(connectionKey));
  const isKnown = (connection: TriedConnection) => known.has(connectionKey(connection));
  const broken = failing.filter((connection) => !isKnown(connection));
  const still = own.filter(isKnown);

  const sentences = [
    broken.length > 0 && t('Broken connections: {0}.', named(broken)),
    still.length > 0 && t('Already broken before this change: {0}.', named(still)),
  ];
  return sentences.filter(Boolean).join(' ');
}

function shortTitle(connection: TriedConnection): string {
  const { kind, service, host, port } = connection;
  if (kind === 'route' || kind === 'port') return formatMessage(connectionTitle(connection), t);
  return port === undefined ? `${service} → ${host}` : `${service} → ${host}:${port}`;
}
