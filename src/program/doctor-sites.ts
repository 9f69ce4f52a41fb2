// Asks the sites of `doctor --wait --url`, as a visitor does. Only that option names an address.
import * as http from 'node:http';
import * as https from 'node:https';
import type { SiteAnswer } from '../rules/routes/site-failed';
import type { SiteWatch } from '../trials/doctor/sites';
import { UsageError } from './usage';

/** In milliseconds. */
const times = { pause: 1_000, answer: 5_000 };

export function parseSiteUrl(text: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol === 'http:' || url?.protocol === 'https:') return url;

  // The text may hold a password.
  throw new UsageError('--url takes an address that starts with http:// or https://');
}

/** Sends one GET on a new connection. It follows no redirect, and reads no body. */
export function askSite(url: URL, timeout = times.answer): Promise<SiteAnswer> {
  const { get } = url.protocol === 'https:' ? https : http;
  const signal = AbortSignal.timeout(timeout);

  return new Promise<SiteAnswer>((resolve, reject) => {
    const request = get(url, { agent: false, signal, headers: { 'user-agent': 'swarmscope' } }, (response) => {
      resolve(response.statusCode ?? 'no answer');
      response.destroy();
    });
    request.on('error', reject).on('close', () => resolve('no answer'));
  }).catch(({ code, name }: NodeJS.ErrnoException) => `no answer (${signal.aborted ? 'timeout' : (code ?? name)})`);
}

/** Asks each site once a second, also while an earlier request is open. */
export function watchSites(urls: readonly URL[]): SiteWatch {
  const sites = urls.map((url) => ({ url, name: url.origin + url.pathname, answers: [] as SiteAnswer[] }));
  let recorded: Promise<unknown> = Promise.resolve();

  function askAll(): void {
    for (const { url, answers } of sites) {
      const answer = askSite(url);
      recorded = recorded.then(async () => answers.push(await answer));
    }
  }

  askAll();
  let timer = setInterval(askAll, times.pause);
  return {
    sites,
    async stop() {
      clearInterval(timer);
      await recorded;
    },
    resume() {
      timer = setInterval(askAll, times.pause);
    },
  };
}
