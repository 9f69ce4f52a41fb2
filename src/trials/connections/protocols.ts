// Decides whether a server speaks the protocol that its client uses.
import type { Container } from '../../simulation/daemon';
import { hasTls } from '../../simulation/daemon/guest';

/** The protocols of the catalogue's servers that don't speak HTTP, by their usual ports. */
const byPort = new Map([
  [3306, 'mysql'],
  [4222, 'nats'],
  [5432, 'postgres'],
  [5672, 'amqp'],
  [6379, 'redis'],
  [11_211, 'memcached'],
  [27_017, 'mongodb'],
]);

const synonyms = new Map([
  ['ws', 'http'],
  ['wss', 'https'],
  ['postgresql', 'postgres'],
]);

const judged = new Set([...byPort.values(), 'http', 'https', 'h2c', 'fastcgi', 'uwsgi', 'scgi']);
const phpFpm = /\bfpm\b/;

/** Returns false if a known server speaks another protocol on a port. Any server fits a scheme such as `tcp`. */
export function fitsProtocol(container: Container, port: number, scheme: string): boolean {
  const asked = synonyms.get(scheme) ?? scheme;
  if (!judged.has(asked)) return true;

  // A proxy may pass a database's connections on unread.
  const { site } = container;
  const passesTcp = () => site?.routes?.().some(({ servers }) => servers.some(({ protocol }) => protocol === 'tcp'));
  return asked === protocolOn(container, port) || passesTcp() === true;
}

function protocolOn({ definition, config, argv, site }: Container, port: number): string {
  if (phpFpm.test(`${config.Image} ${argv[0]}`)) return 'fastcgi';

  // A port that the image doesn't list replaces its main port.
  const usual = definition.behaviour.listens ?? [];
  const other = byPort.get(usual.includes(port) ? port : (usual[0] ?? 0));
  return other ?? (hasTls(site, port) ? 'https' : 'http');
}
