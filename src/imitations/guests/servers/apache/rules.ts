// Finds the Apache directives that apply to a request, and applies them.

import { isAddressInNetwork } from '../../../../proxies/haproxy/rules';
import type { HttpReply } from '../../../../simulation/daemon/guest';
import { askedHost, joinWithin } from '../../../../simulation/daemon/guests/site';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { basicAccount, isLoggedIn } from '../../../../simulation/unix/programs/accounts/passwords';
import { statusText } from '../../../../simulation/unix/programs/http/http-client';
import type { ApacheConf, Block, Directive } from './conf';
import { directivesNamed, lastDirectiveArgs } from './conf';

const reasons: Readonly<Record<number, string>> = {
  401: 'This server could not verify that you\nare authorized to access the document\nrequested.',
  403: "You don't have permission to access this resource.",
  404: 'The requested URL was not found on this server.',
  500: 'The server encountered an internal error or\nmisconfiguration and was unable to complete\nyour request.',
  503: 'The server is temporarily unable to service your\nrequest due to maintenance downtime or capacity\nproblems. Please try again later.',
};

export function apacheErrorPage(
  status: number,
  more = {},
  why = reasons[status] ?? '',
  title = statusText(status),
): HttpReply {
  return {
    status,
    headers: {
      date: '',
      server: 'Apache/2.4.63 (Unix)',
      ...more,
      'content-length': '',
      'content-type': 'text/html; charset=iso-8859-1',
    },
    spellings: ['WWW-Authenticate'],
    body: `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>${status} ${title}</title>\n</head><body>\n<h1>${title}</h1>\n<p>${why}</p>\n</body></html>\n`,
  };
}

export function apacheRedirect(status: number, to: string, { headers, tls }: HttpRequest): HttpReply {
  const location = to.startsWith('/') ? `http${tls ? 's' : ''}://${headers.host ?? 'localhost'}${to}` : to;
  return apacheErrorPage(status, { location }, `The document has moved <a href="${location}">here</a>.`);
}

export function matchApachePattern(pattern: string, text: string): RegExpExecArray | null {
  try {
    return new RegExp(pattern.replace(/^\(\?i\)/, ''), pattern.startsWith('(?i)') ? 'i' : '').exec(text);
  } catch {
    return null;
  }
}

const fits = (wildcard: string, text: string): boolean =>
  matchApachePattern(`^${wildcard.replaceAll('.', '\\.').replaceAll('*', '.*')}$`, text) !== null;

/** Returns the rest of a path after the prefix `start`, or undefined unless the prefix matches whole path segments. */
export const pathAfterPrefix = (start: string, path: string): string | undefined =>
  path === start || path.startsWith(start.replace(/\/?$/, '/')) ? path.slice(start.length) : undefined;

/**
 * Returns the main directives followed by those of the virtual host that matches the request's host name, or else of
 * the port's first virtual host.
 */
export function serverFor({ main }: ApacheConf, port: number, request: HttpRequest): Block {
  const hosts = directivesNamed(main, '<virtualhost').filter(({ args }) =>
    args.some((one) => Number(/:(\d+)$/.exec(one)?.[1] ?? port) === port),
  );
  const isAsked = ({ name, args }: Directive) =>
    /^server(?:name|alias)$/.test(name) &&
    args.some((one) => fits(one.toLowerCase().replace(/.*\/|:\d+$/g, ''), askedHost(request)));
  return [...main, ...((hosts.find(({ block }) => block.some(isAsked)) ?? hosts[0])?.block ?? [])];
}

/** Returns the contents of the `<Location>` or `<Files>` sections that match a path or file name. */
export const matchingSections = (block: Block, kind: '<location' | '<files', text: string): Block[] =>
  block.flatMap(({ name, args: [first = '', second = first], block }) => {
    const isPlain = name === kind && (fits(first, text) || pathAfterPrefix(first, text) !== undefined);
    return isPlain ||
      ((name === `${kind}match` || (name === kind && first === '~')) && matchApachePattern(second, text))
      ? [block]
      : [];
  });

/**
 * Lists each directory on the way to a path twice: first with the directives of its `<Directory>` sections, then with
 * those of its `.htaccess`.
 */
export function foldersTo(
  { env }: Process,
  conf: ApacheConf,
  server: Block,
  place: string,
): (readonly [string, Block])[] {
  let allowed = 'None';
  return place.split('/').flatMap((_, at, names) => {
    const folder = names.slice(0, at + 1).join('/') || '/';
    const own = server.flatMap(({ name, args: [first = '', second = first], block }) => {
      if (name === '<directory' && first !== '~') return fits(normalizePath(first), folder) ? block : [];
      // Sections with a regular expression apply last, and match against the whole path.
      return /^<directory(?:match)?$/.test(name) && at === names.length - 1 && matchApachePattern(second, place)
        ? block
        : [];
    });
    // The PHP image sets `AllowOverride All` for `/var/www` and the document root, in a separate file.
    const isFree = env.has('PHP_VERSION') && (folder === '/var/www' || folder === env.get('APACHE_DOCUMENT_ROOT'));
    allowed = isFree ? 'All' : (lastDirectiveArgs(own, 'allowoverride')[0] ?? allowed);
    const file = /^none$/i.test(allowed) ? [] : conf.accessFile(joinWithin(folder, '.htaccess'));
    // Ignore the rules for `/` in a packaged Apache, which may grant access in files that aren't read here.
    return [folder === '/' && !conf.isOfficial ? [] : own, file].map((block) => [folder, block] as const);
  });
}

/**
 * Returns true if a `Require` admits a client. Conditions that aren't simulated evaluate to `unknown`, so they never
 * lock a client out.
 */
function grants({ name, args, block }: Directive, client: string, user?: string, unknown = true): boolean {
  const inner = block.filter(isRequire).map((one) => grants(one, client, user, unknown !== (name === '<requirenone')));
  if (name !== 'require')
    return name === '<requireany' ? inner.includes(true) : !inner.includes(name === '<requirenone');
  const [kind = '', ...values] = args;
  if (kind === 'all') return values[0] !== 'denied';
  if (kind === 'not') return !grants({ name, args: values, block }, client, user, !unknown);
  if (kind === 'ip')
    return values.some((one) => {
      if (/^(?:\d+\.){3}\d+(?:\/\d+)?$/.test(one)) return isAddressInNetwork(client, one);
      return /\/\d+\./.test(one) ? unknown : client.startsWith(one);
    });
  if (kind === 'local') return client.startsWith('127.');
  if (!/^(?:valid-user|user|group)$/.test(kind)) return unknown;
  return user !== undefined && (kind !== 'user' || values.includes(user));
}
const isRequire = ({ name }: Directive): boolean => /^<?require/.test(name);

/** Returns the error response if the last block that has a `Require` denies the request. */
export function accessDenial(
  { fs }: Process,
  blocks: readonly Block[],
  { client = '127.0.0.1', headers }: HttpRequest,
): HttpReply | undefined {
  const all = blocks.flat();
  const rules = blocks.findLast((block) => block.some(isRequire))?.filter(isRequire);
  const isLetIn = (user?: string) => rules?.some((rule) => grants(rule, client, user)) ?? true;
  // `<If>` conditions aren't simulated, so assume that a `Require` inside one grants access.
  const mayGrant = all.some(({ name, block }) => /^<(?:if|else|elseif)$/.test(name) && block.some(isRequire));
  if (isLetIn() || mayGrant || /^any$/i.test(lastDirectiveArgs(all, 'satisfy')[0] ?? '')) return undefined;
  if (!/valid-user|"(?:user|group)"/.test(JSON.stringify(rules))) return apacheErrorPage(403);
  const [file] = lastDirectiveArgs(all, 'authuserfile');
  const users = file && fs.read(normalizePath(file, '/usr/local/apache2'));
  const [user] = basicAccount(headers.authorization ?? '') ?? [];
  if (user && users === undefined) return file ? apacheErrorPage(500) : undefined;
  if (isLoggedIn(users?.split('\n') ?? [], headers.authorization) && isLetIn(user ?? '')) return undefined;
  return apacheErrorPage(401, { 'www-authenticate': `Basic realm="${lastDirectiveArgs(all, 'authname').join(' ')}"` });
}

/** Returns the response of the first matching `Redirect` or `RedirectMatch`. */
export function redirectOf(block: Block, request: HttpRequest): HttpReply | undefined {
  const [path = '', query = ''] = request.path.split(/(\?.*)/);
  for (const { name, args } of block.filter((one) => /^redirect(?:match|permanent)?$/.test(one.name))) {
    const hasCode = /^(?:\d{3}|permanent|temp|seeother|gone)$/i.test(args[0] ?? '');
    const [code = '', from = '', to = ''] = hasCode ? args : [name, ...args];
    const match = name === 'redirectmatch' ? matchApachePattern(from, path) : undefined;
    const rest = match
      ? ''
      : from.startsWith('/') && name !== 'redirectmatch'
        ? pathAfterPrefix(from, path)
        : undefined;
    const status = Number(code) || (/permanent/i.test(code) ? 301 : /gone/i.test(code) ? 410 : 302);
    if (rest !== undefined && status >= 400) return apacheErrorPage(status);
    if (rest !== undefined)
      return apacheRedirect(status, to.replace(/\$(\d)/g, (_, at) => match?.[at] ?? '') + rest + query, request);
  }
  return undefined;
}

/** Applies the `Header` directives to a response, skipping those with a condition or a variable. */
export function withHeaders(block: Block, reply: HttpReply, isError: boolean): HttpReply {
  const [headers, spellings] = [{ ...reply.headers }, [...(reply.spellings ?? [])]];
  for (const { args } of directivesNamed(block, 'header')) {
    const [action = '', given = '', value = '', condition] = args.slice(args[0] === 'always' ? 1 : 0);
    const name = given.toLowerCase().replace(/:$/, '');
    if (condition || value.includes('%') || (isError && args[0] !== 'always')) continue;
    if (action === 'unset') delete headers[name];
    else if (/^(?:set|add|append|merge)$/.test(action))
      headers[name] = action !== 'set' && headers[name] ? `${headers[name]}, ${value}` : value;
    spellings.push(given);
  }
  return { ...reply, headers, spellings };
}
