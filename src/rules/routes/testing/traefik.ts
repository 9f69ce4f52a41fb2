// Parts of a stack in which the Traefik `proxy` routes to the service `web`.

export const swarmProvider = '--providers.swarm';
export const onlyEnabled = '--providers.swarm.exposedByDefault=false';
export const enable = 'traefik.enable=true';
export const disable = 'traefik.enable=false';
export const rule = 'traefik.http.routers.web.rule=Host(`a.test`)';

export const traefik = (tag = 'v3.6', more: object = {}) => ({
  image: `traefik:${tag}`,
  command: [swarmProvider],
  ...more,
});

/** A folder that may hold a static file, which would replace Traefik's flags. */
export const unreadFile = { volumes: ['/srv/traefik:/etc/traefik'] };
export const elsewhere = { networks: ['far'] };

export const withServices = (services: object, more: object = {}) => ({ stack: { services, ...more } });

export const routedWith = (labels: object, proxy: object = {}) =>
  withServices(
    { web: { image: 'acme/shop:1', deploy: { labels } }, proxy: traefik('v3.6', proxy) },
    { networks: { far: {} } },
  );

// These are changes of that stack.
export const withLabels = (...labels: string[]) => withServices({ web: { deploy: { labels } } });
export const withProxy = (proxy: object | undefined) => withServices({ proxy });
export const withFlags = (...command: string[]) => withProxy({ command });
