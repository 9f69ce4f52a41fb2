/** The service worker. It caches the site's files, so that later visits work offline. */

/** The site's files, inserted by the build along with a version string that changes with their content. */
declare const SITE_FILES: readonly string[];
declare const SITE_MARK: string;

interface Extendable {
  waitUntil(done: Promise<unknown>): void;
}
interface Fetching {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}
declare const self: {
  addEventListener(type: 'install' | 'activate', listener: (event: Extendable) => void): void;
  addEventListener(type: 'fetch', listener: (event: Fetching) => void): void;
  readonly clients: { claim(): Promise<void> };
};

const own = 'swarmscope-';
const name = own + SITE_MARK;

self.addEventListener('install', (event) => {
  event.waitUntil(caches.open(name).then((cache) => cache.addAll(SITE_FILES)));
});

self.addEventListener('activate', (event) => {
  const tidy = async (): Promise<void> => {
    for (const key of await caches.keys()) if (key.startsWith(own) && key !== name) await caches.delete(key);
    await self.clients.claim();
  };
  event.waitUntil(tidy());
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const answer = async (): Promise<Response> => {
    const kept = await (await caches.open(name)).match(request, { ignoreSearch: true });
    return kept ?? fetch(request);
  };
  if (request.method === 'GET') event.respondWith(answer());
});

export {};
