import { assumedText } from '../../../../api';
import type { Guest, HttpReply, Server } from '../../../../simulation/daemon/guest';
import { unknownReply } from '../../../../simulation/daemon/guests/http';
import { askedPath, isReadableOnlyByRoot, joinWithin } from '../../../../simulation/daemon/guests/site';
import { envOrFileValue } from '../../../../simulation/daemon/guests/start';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { hostAddresses } from '../../../../simulation/unix';
import { databaseQuery } from '../../../../simulation/unix/programs/http/http';
import { Apache, debianApacheHeader, packagedPhp } from '../apache/apache';

/** Returns a page's response headers in Apache's order. */
const headersWith = ({ env }: Process, own: Readonly<Record<string, string>>) => ({
  date: '',
  server: debianApacheHeader,
  'x-powered-by': `PHP/${env.get('PHP_VERSION') ?? packagedPhp}`,
  ...own,
  'content-type': 'text/html; charset=UTF-8',
});

const ofFailure = {
  expires: 'Wed, 11 Jan 1984 05:00:00 GMT',
  'cache-control': 'no-cache, must-revalidate, max-age=0, no-store, private',
  'content-length': '',
  connection: 'close',
};

const withoutDatabase =
  '<!DOCTYPE html>\n<html>\n<head>\n\t<title>Database Error</title>\n</head>\n<body id="error-page">\n' +
  '\t<div class="wp-die-message"><h1>Error establishing a database connection</h1></div></body>\n</html>\n';

/** Imitates WordPress, which logs in to its database for each page using the official image's variables. */
class Wordpress implements Server {
  constructor(
    private readonly process: Process,
    private readonly image = '',
  ) {}

  answer(port: number, request: HttpRequest): HttpReply {
    const { env, fs } = this.process;
    const path = askedPath(request);
    const file = joinWithin('/var/www/html', path);
    if (file !== '/var/www/html/index.php' && fs.stat(file)?.kind === 'file')
      return new Apache(this.process).answer(port, request);
    // Before 5.7 the image's entrypoint created the database itself, as root.
    const isOld = /:(?:[34]|5\.[0-6])\b/.test(this.image);
    if (isOld || fs.exists('/var/www/html/wp-config.php') || !/\/$|\.php$/.test(path)) return unknownReply;
    const given = [...env.keys()].filter((name) => name.startsWith('WORDPRESS_'));
    if (given.length === 0 && path === '/') {
      const location = `http://${request.headers.host ?? 'localhost'}/wp-admin/setup-config.php`;
      return { status: 302, headers: headersWith(this.process, { location, 'content-length': '' }), body: '' };
    }
    const fails = given.some((name) => name.startsWith('WORDPRESS_DB_')) && this.#isRefused(request);
    // If WordPress works, the image's definition supplies its pages.
    return fails ? { status: 500, headers: headersWith(this.process, ofFailure), body: withoutDatabase } : unknownReply;
  }

  /**
   * Returns true if the database login is certain to fail. It might work if the database is outside the simulation, or
   * if the password is a secret with unknown contents.
   */
  #isRefused({ isProbe }: HttpRequest): boolean {
    const { process } = this;
    const [place = '', user = '', authorization = '', database = ''] = Object.entries({
      HOST: 'mysql',
      USER: 'example username',
      PASSWORD: 'example password',
      NAME: 'wordpress',
    }).map(([name, usual]) => {
      const variable = `WORDPRESS_DB_${name}`;
      // PHP runs as www-data, so a `_FILE` that only root can read yields an empty value.
      if (isReadableOnlyByRoot(process, process.env.get(`${variable}_FILE`) ?? '/')) return '';
      return envOrFileValue(process, variable) || (process.env.has(variable) ? '' : usual);
    });
    const [host = '', port] = place.split(':');
    const [address] = hostAddresses(process, host);
    const isOutside = host.includes('.');
    // Health checks pass if the database's name doesn't resolve, so that a WordPress stack can be tried without the
    // stack that has its database.
    if (address === undefined) return !isOutside && !isProbe;
    const login = databaseQuery('sql', { headers: { user, database, authorization } });
    const outcome = process.http(address, Number(port) || 3_306, login);
    if (outcome.kind !== 'answer') return !isOutside;
    const isAssumed = [user, authorization, database].some((text) => text.trim() === assumedText);
    return outcome.status === 403 && !isAssumed;
  }
}

export const wordpress: Guest = {
  servers: { wordpress: { open: ({ process, image }) => new Wordpress(process, image) } },
};
