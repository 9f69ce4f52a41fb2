import type { Files } from '../../files';
import { normalizePath } from '../../files/file-system';
import { pythonAccess } from '../../log-time';
import { readOptions } from '../../options';
import type { HttpAnswer, Process, Program } from '../../process';
import { serveUntilSignal } from '../../process';
import { finish } from '../../run-command';
import type { HttpRequest } from './http';

export const mediaTypes: Readonly<Record<string, string>> = {
  css: 'text/css',
  gif: 'image/gif',
  htm: 'text/html',
  html: 'text/html',
  jpg: 'image/jpeg',
  js: 'application/javascript',
  json: 'application/json',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain',
};

interface Found {
  readonly place: string;
  readonly isFolder: boolean;
  readonly type: string;
  /** The redirect target for a folder that was requested without a trailing slash. */
  readonly location: string | false;
  /** The file's content. For a folder, the content of its `index.html`. */
  readonly body: string | undefined;
}

/** Maps a request's path to a file or folder below `home`. A path with `..` can't leave `home`. */
function find(files: Files, home: string, { path }: HttpRequest): Found {
  const [name = '/'] = path.split('?');
  let inside = name;
  try {
    inside = decodeURIComponent(name);
  } catch {
    // A path with invalid percent-encoding is used as it is.
  }
  const place = normalizePath(`${home}/${normalizePath(inside)}`);
  const isFolder = files.isFolder(place);
  const file = isFolder ? normalizePath(`${place}/index.html`) : place;
  const type = mediaTypes[file.replace(/^.*\./, '').toLowerCase()] ?? 'application/octet-stream';
  return {
    place,
    isFolder,
    type,
    location: isFolder && !name.endsWith('/') && path.replace(/\?|$/, '/$&'),
    body: files.read(file),
  };
}

/** BusyBox's `httpd [-f] [-p [IP:]PORT] [-h HOME]` serves files. Without `-f`, it runs in the background. */
export const httpd: Program = function* (process) {
  // Apache's server is also called httpd. Only Apache has the flags `-D` and `-X`.
  const isApache = process.argv.some((word) => /^-[DX]/.test(word));
  const apache = isApache ? process.serverFor?.(process.argv, process.takesPlace ?? false) : undefined;
  if (apache) return yield* finish(apache, process);
  const options = readOptions(process.argv.slice(1), { flags: 'ifv', values: 'cphurMmde', inOrder: true });
  const port = Number((options.value('p') ?? '80').replace(/^.*:/, ''));
  const home = normalizePath(options.value('h') ?? '.', process.cwd);
  if (!process.fs.isFolder(home) && options.value('h')) {
    process.stderr(`httpd: can't change directory to '${options.value('h')}': No such file or directory\n`);
    return 1;
  }
  const refuse = (status: number, title: string, why: string): HttpAnswer => ({
    status,
    headers: { 'content-type': 'text/html' },
    body: `<HTML><HEAD><TITLE>${status} ${title}</TITLE></HEAD>\n<BODY><H1>${status} ${title}</H1>\n${why}\n</BODY></HTML>\n`,
  });
  const stop = process.listen?.(port, (request) => {
    if (request.method !== 'GET' && request.method !== 'HEAD')
      return refuse(501, 'Not Implemented', 'The requested method is not recognized');
    const { body, type, location } = find(process.fs, home, request);
    if (location) return { status: 302, headers: { 'content-type': 'text/html', location }, body: '' };
    if (body === undefined) return refuse(404, 'Not Found', 'The requested URL was not found');
    return { status: 200, headers: { 'content-type': type }, body };
  });
  if (!options.has('f')) return 0;
  return yield* serveUntilSignal(stop);
};

/**
 * Returns true if a command starts Python's built-in web server: `python3 -m http.server` or `python -m
 * SimpleHTTPServer`.
 */
export function isPythonServer(argv: readonly string[]): boolean {
  const at = argv.indexOf('-m');
  return (
    /(?:^|\/)python[\d.]*$/.test(argv[0] ?? '') &&
    at > 0 &&
    /^(?:http\.server|SimpleHTTPServer)$/.test(argv[at + 1] ?? '')
  );
}

function pythonAnswer(process: Process, home: string, request: HttpRequest): HttpAnswer {
  const { place, isFolder, type, body, location } = find(process.fs, home, request);
  const headers = {
    server: `SimpleHTTP/0.6 Python/${process.env.get('PYTHON_VERSION') ?? '3.13.3'}`,
    'content-type': type,
  };
  const page = (status: number, why: string): HttpAnswer => ({
    status,
    headers: { ...headers, 'content-type': 'text/html;charset=utf-8' },
    body: `<!DOCTYPE HTML>\n<html lang="en">\n    <head>\n        <meta charset="utf-8">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: ${status}</p>\n        <p>Message: ${why}.</p>\n        <p>Error code explanation: ${status} - ${status === 404 ? 'Nothing matches the given URI' : 'Server does not support this operation'}.</p>\n    </body>\n</html>\n`,
  });
  if (request.method !== 'GET' && request.method !== 'HEAD')
    return page(501, `Unsupported method ('${request.method}')`);
  if (location)
    return { status: 301, headers: { server: headers.server, date: '', location, 'content-length': '' }, body: '' };
  if (body !== undefined) return { status: 200, headers, body };
  if (!isFolder) return page(404, 'File not found');
  const [path = '/'] = request.path.split('?');
  const names = process.fs
    .list(place)
    .map((name) => (process.fs.isFolder(normalizePath(name, place)) ? `${name}/` : name));
  const list = names.map((name) => `<li><a href="${encodeURI(name)}">${name}</a></li>\n`).join('');
  return {
    status: 200,
    headers: { ...headers, 'content-type': 'text/html; charset=utf-8' },
    body: `<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>Directory listing for ${path}</title>\n</head>\n<body>\n<h1>Directory listing for ${path}</h1>\n<hr>\n<ul>\n${list}</ul>\n<hr>\n</body>\n</html>\n`,
  };
}

/** `python3 -m http.server [PORT] [-b ADDRESS] [-d FOLDER]` serves a folder over HTTP. */
export const pythonServer: Program = function* (process) {
  const { argv, env, tty, sim } = process;
  const options = readOptions(argv.slice(argv.indexOf('-m') + 2), {
    values: 'bdp',
    long: { bind: 'b', directory: 'd', protocol: 'p' },
  });
  const port = Number(options.operands[0] ?? 8_000);
  const home = normalizePath(options.value('d') ?? '.', process.cwd);
  // Python buffers stdout, so this line appears only on a terminal or with buffering turned off.
  if (tty || env.get('PYTHONUNBUFFERED') || argv.includes('-u'))
    process.stdout(`Serving HTTP on 0.0.0.0 port ${port} (http://0.0.0.0:${port}/) ...\n`);
  const stop = process.listen?.(port, (request) => {
    const answer = pythonAnswer(process, home, request);
    if (!request.isProbe) process.stderr(pythonAccess(sim.now, request, answer.status));
    return answer;
  });
  return yield* serveUntilSignal(stop);
};
