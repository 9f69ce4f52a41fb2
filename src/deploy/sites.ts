// Asks the sites of a wait, as a visitor does. Only `--url` and the project file's `url` name an address.
import { getPage } from '../client/node/get-page';
import { hiddenValue } from '../formats/credentials';
import type { SiteAnswer } from '../rules/routes/site-failed';
import { endlessRedirects, isFailedVisit, listVisits } from '../rules/routes/site-failed';
import { redirectStatuses } from '../trials/connections/logs/access-log';
import type { SiteWatch } from '../trials/doctor/sites';

/** In milliseconds. */
const times = { pause: 1_000, answer: 5_000 };

/** A browser gives up after so many redirects. */
const maxRedirects = 20;

/** Sends a GET on a new connection, follows the redirects that stay on the site, and reads no body. */
export async function askSite(url: URL, timeout = times.answer): Promise<SiteAnswer> {
  const signal = AbortSignal.timeout(timeout);
  // A site may redirect until the visitor shows a cookie.
  const cookies = new Map<string, string>();
  try {
    for (let asked = url, redirects = 0; ; redirects++) {
      const { statusCode = 'no answer', headers } = await getPage(asked, [...cookies.values()], signal);
      const isRedirect = typeof statusCode === 'number' && redirectStatuses.includes(statusCode);
      const next = isRedirect ? resolveOnSite(headers.location, asked) : undefined;
      if (!next) return statusCode;
      if (redirects === maxRedirects) return endlessRedirects;

      for (const line of headers['set-cookie'] ?? []) cookies.set(line.split('=')[0] ?? '', line.split(';')[0] ?? '');
      asked = next;
    }
  } catch (error) {
    const { code, name } = error as NodeJS.ErrnoException;
    return `no answer (${signal.aborted ? 'timeout' : (code ?? name)})`;
  }
}

/** One lost request is no outage, so a site gets a second one. */
export async function isSiteUp(url: URL): Promise<boolean> {
  const answers = async () => !listVisits({ name: '', answers: [await askSite(url)] }).some(isFailedVisit);
  return (await answers()) || answers();
}

/** Returns a redirect's target, with the user's login, if it has the same origin, or is the same host's usual HTTPS port. */
export function resolveOnSite(location: string | undefined, from: URL): URL | undefined {
  if (!location || !URL.canParse(location, from.href)) return undefined;

  const target = new URL(location, from);
  const isUpgrade = from.protocol === 'http:' && from.port === '' && target.origin === `https://${from.hostname}`;
  if (!isUpgrade && (target.origin !== from.origin || target.protocol !== from.protocol)) return undefined;

  target.username = from.username;
  target.password = from.password;
  return target;
}

/** Matches a part of a path that is long, and is no word: it has digits, or capitals between small letters. */
const tokenLike = /^(?=.{16})(?=.*(?:\d.*\d|[a-z][A-Z].*[a-z][A-Z]))/;

/** Returns an address without its login, its query and the tokens in its path. */
const nameSite = ({ origin, pathname }: URL): string =>
  origin +
  pathname
    .split('/')
    .map((part) => (tokenLike.test(part) ? hiddenValue : part))
    .join('/');

/** Asks each site once a second, also while an earlier request is open. */
export function watchSites(urls: readonly URL[]): SiteWatch & AsyncDisposable {
  const sites = urls.map((url) => ({ url, name: nameSite(url), answers: [] as SiteAnswer[] }));
  let recorded: Promise<unknown> = Promise.resolve();

  function askAll(): void {
    for (const { url, answers } of sites) {
      const answer = askSite(url);
      recorded = recorded.then(async () => answers.push(await answer));
    }
  }

  askAll();
  let timer = setInterval(askAll, times.pause);
  async function stop(): Promise<void> {
    clearInterval(timer);
    await recorded;
  }
  return {
    sites,
    stop,
    [Symbol.asyncDispose]: stop,
    resume() {
      timer = setInterval(askAll, times.pause);
    },
  };
}
