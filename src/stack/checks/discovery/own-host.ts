import type { ComposeService } from '../../compose/types';
import { changePartTo } from '../change-to';
import { say } from '../diagnostic';
import type { Report } from '../report';
import type { StackView } from '../stack-view';
import type { Reference } from './references';
import { usualPorts } from './served-ports';

/** Pairs of patterns for each kind of server: its variable names and its images. */
const serverKinds: readonly (readonly [RegExp, RegExp])[] = [
  [/redis/i, /(^|\/)(redis|valkey)(:|$)/],
  [/postgres|(^|_)pg/i, /(^|\/)(postgres|postgresql|postgis)(:|$)/],
  [/mysql|mariadb/i, /(^|\/)(mysql|mariadb|percona)(:|$)/],
  [/mongo/i, /(^|\/)(mongo|mongodb)(:|$)/],
  [/rabbit|amqp/i, /(^|\/)rabbitmq(:|$)/],
  [/elastic/i, /(^|\/)(elasticsearch|opensearch)(:|$)/],
  [/memcache/i, /(^|\/)memcached(:|$)/],
  [/(^|_)(db|database)(_|$)/i, /(^|\/)(postgres|postgresql|postgis|mysql|mariadb|percona|mongo)(:|$)/],
];

/**
 * Warns if `localhost` clearly means another service: the stack's only server of the kind that the port or variable
 * name implies.
 */
export function checkOwnHost(
  view: StackView,
  report: Report,
  name: string,
  reference: Reference,
  networks: readonly string[],
): void {
  const { in: text, port, start, host } = reference;
  const service = view.config.services[name]!;
  if (text.place !== 'environment' && text.place !== 'command') return;
  const isMeant = (other: ComposeService) => {
    const ofKind = serverKinds.filter(([, image]) => image.test(other.image ?? ''));
    return port === undefined
      ? ofKind.some(([key]) => key.test(text.key))
      : ofKind.length > 0 && usualPorts(other)?.includes(port);
  };
  const meant = view.services.filter(([key, other]) => key !== name && isMeant(other));
  const [target] = meant;
  if (meant.length !== 1 || isMeant(service) || !target) return;
  if (!view.networksOf(target[1]).some((network) => networks.includes(network))) return;
  const part = { offset: text.offset + start, length: host.length };
  const fixes = changePartTo(view, text.path, part, target[0]);
  const message = say(
    '"{0}" points to the container of "{1}" itself. Did you mean the service "{2}"?',
    host,
    name,
    target[0],
  );
  report.add(view, text.path, 'warning', 'own-localhost', message, { part, fixes });
}
