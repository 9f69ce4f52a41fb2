/**
 * The proxies whose settings Swarmscope reads, by the family of their images. Each place that needs an entry for every
 * proxy is a `Record` over this type, so the compiler lists those places when a proxy is added here.
 */
export type ProxyFamily = 'caddy' | 'haproxy' | 'nginx' | 'traefik';
