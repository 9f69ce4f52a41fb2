import { millisecond } from '../../../runtime';
import { Catalogue } from '../catalogue';
import type { Behaviour } from '../definition';

const webServer = (site: string): Behaviour => ({
  site,
  onTerm: 0,
  termDelay: 100 * millisecond,
  readyAfter: 100 * millisecond,
});

let redis: Behaviour | undefined;

/** Returns the behaviour of Alpine's Redis package, release 7.2. It is read from the catalogue on first use. */
function packagedRedis(): Behaviour {
  if (redis) return redis;
  const { behaviour } = new Catalogue().get('redis');
  redis = { ...behaviour, logs: behaviour.logs!.replace('{{env REDIS_VERSION}}', '7.2.7') };
  return redis;
}

const [nginx, apache] = [webServer('nginx'), webServer('httpd')];

const installable = new Map<string, () => Behaviour>([
  ['nginx', () => nginx],
  ...['apache2', 'apachectl', 'apache2ctl', 'httpd'].map((name) => [name, () => apache] as const),
  ['redis-server', packagedRedis],
]);

/** Returns the behaviour of a server that was installed in a running container. */
export const installedServer = (program: string, tools: ReadonlySet<string> | undefined): Behaviour | undefined =>
  tools?.has(program === 'httpd' ? 'apachectl' : program) ? installable.get(program)?.() : undefined;

/** Returns the servers among an image's programs. BusyBox also has an `httpd`, so Apache needs further evidence. */
export const installedServers = (tools: ReadonlySet<string>, mayHaveApache: boolean) =>
  [...installable]
    .filter(([name]) => (name === 'httpd' ? mayHaveApache || tools.has('apachectl') : tools.has(name)))
    .map(([name, server]) => [name, server()] as const);
