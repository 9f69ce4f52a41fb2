import type { Labelled } from '../../../../simulation/daemon/containers/network/neighbours';

/**
 * Builds the Caddyfile that caddy-docker-proxy generates from labels such as `caddy=HOST` and
 * `caddy.reverse_proxy={{upstreams 80}}`.
 */
export function caddyfileOf(all: readonly Labelled[]): string {
  return all
    .flatMap(({ name, labels, port }) => {
      const value = (text: string) =>
        text.replace(
          /\{\{\s*upstreams(?:\s+https?)?(?:\s+(\d+))?\s*\}\}/g,
          (_, given?: string) => `${name}:${given ?? port ?? 80}`,
        );
      const lines = (prefix: string): string =>
        Object.keys(labels)
          .filter((key) => key.startsWith(`${prefix}.`) && !key.slice(prefix.length + 1).includes('.'))
          .map(
            (key) =>
              `${key.slice(prefix.length + 1).replace(/^\d+_|_\d+$/g, '')} ${value(labels[key]!)} {\n${lines(key)}}\n`,
          )
          .join('');
      return Object.keys(labels)
        .filter((key) => /^caddy(?:_\d+)?$/.test(key))
        .map((key) => `${labels[key]} {\n${lines(key)}}\n`);
    })
    .join('');
}
