/* Runs a PHP page for a request, or a script for a command line. */
const { list } = require('./_php/values');
const { resolve } = require('./path');
const { start, version } = require('./_php/runtime');

class Exit extends Error {}

const software = {
  apache2handler: 'Apache/2.4.62 (Debian)',
  'cli-server': `PHP ${version} Development Server`,
  'fpm-fcgi': 'nginx/1.27.5',
};
const decoded = (words) => Object.fromEntries(new URLSearchParams(words));

/** Runs a PHP file. Returns the page's response or, without a request, the script's output and exit code. */
module.exports = (file, sapi, request) => {
  const [asked, given = ''] = (request?.path ?? '').split(/\?(.*)/s);
  const [path, query] = [request?.script ?? asked, request?.query ?? given];
  const headers = request?.headers ?? {};
  const isForm = /x-www-form-urlencoded/.test(headers['content-type'] ?? '');
  const [host = '', port = '80'] = (headers.host ?? '').split(':');
  const server = request && {
    ...Object.fromEntries(
      Object.entries(headers).map(([name, value]) => [`HTTP_${name.toUpperCase().replaceAll('-', '_')}`, value]),
    ),
    SERVER_ADDR: ask('machine').addresses[0] ?? '127.0.0.1',
    SERVER_NAME: host,
    SERVER_PORT: port,
    SERVER_SOFTWARE: software[sapi],
    REMOTE_ADDR: request.client,
    REQUEST_METHOD: request.method,
    REQUEST_URI: request.path,
    QUERY_STRING: query,
    SCRIPT_NAME: path,
    PHP_SELF: path,
    SCRIPT_FILENAME: file,
    DOCUMENT_ROOT: file.replace(/\/[^/]*$/, ''),
    SERVER_PROTOCOL: 'HTTP/1.1',
  };
  const cookies = Object.fromEntries(
    (headers.cookie ?? '')
      .split(/;\s*/)
      .filter(Boolean)
      .map((one) => one.split(/=(.*)/s)),
  );
  const php = start(server, { get: decoded(query), post: isForm ? decoded(request.body) : {}, cookies });
  Object.assign(php, { sapi, body: request?.body ?? '' });
  if (!request) {
    const { argv } = ask('program');
    Object.assign(php.globals, { argv: list(argv), argc: argv.length });
    php.superglobals._SERVER.set('argv', list(argv));
    php.superglobals._SERVER.set('argc', argv.length);
  }
  let code = 0;
  php.exit = (given = 0) => {
    code = given;
    throw new Exit('exit');
  };
  try {
    php.file = file;
    php.folder = request ? resolve(file, '..') : ask('program').cwd;
    php.include('include', file, php.globals);
  } catch (error) {
    if (error instanceof php.classes.get('throwable')) {
      code = 255;
      const [source, line] = [error.getFile(), error.getLine()];
      const said = `Uncaught ${error.constructor.name}: ${error.getMessage()} in ${source}:${line}\nStack trace:\n#0 {main}\n  thrown`;
      php.echo(
        request
          ? `<br />\n<b>Fatal error</b>:  ${said} in <b>${source}</b> on line <b>${line}</b><br />\n`
          : `PHP Fatal error:  ${said} in ${source} on line ${line}\n`,
      );
    } else if (!(error instanceof Exit)) throw error;
  }
  php.end?.();
  return { status: request ? php.status : code, headers: php.headers, spellings: php.spellings, body: php.out };
};
