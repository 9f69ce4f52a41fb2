import type { Page } from './page';

export const proxyPages = {
  'traefik-setting': {
    title: 'Traefik refuses or ignores a label, flag or variable',
    what: 'After a wrong label, all routes of that service answer 404. After a wrong flag or variable, Traefik exits with "field not found".',
    rule: 'Each version of Traefik knows an exact set of names, and ignores their case. The version comes from the image of the project’s Traefik. Without one, only a name that no version accepts is an error. With `latest` or a tag that is newer than Swarmscope, it is a warning.',
    mend: 'Correct the name or the value, or use a version of Traefik that has the setting.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.shop.entrypoints=web',
  },
  'traefik-rule': {
    title: 'Traefik refuses a router’s rule, or no request matches it',
    what: 'The route answers 404, often after an upgrade to Traefik 3.',
    rule: 'Since version 3, a matcher takes one host or path, `Headers` is called `Header`, and regular expressions replace placeholders such as `{name}`. Values stand in backticks.',
    mend: 'Rewrite the rule, as the quick fix does. To keep the old syntax for a while, start Traefik with `--core.defaultRuleSyntax=v2`.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.shop.rule=Host(`shop.test`) || Host(`www.shop.test`)',
  },
  'traefik-name': {
    title: 'Traefik doesn’t have this middleware, service or resolver',
    what: 'The route answers 404. With a wrong resolver, browsers get Traefik’s default certificate.',
    rule: 'The labels of any service can define a middleware or a service, so only a name that is close to a known one is reported. Resolvers come from Traefik’s own settings.',
    mend: 'Correct the name, or define it.',
    example:
      'deploy:\n  labels:\n    - traefik.http.middlewares.gzip.compress=true\n    - traefik.http.routers.shop.middlewares=gzip',
  },
  'route-not-enabled': {
    title: 'The service lacks the label that makes Traefik read it',
    what: 'Traefik ignores the route, and answers "404 page not found".',
    rule: 'With `exposedByDefault=false`, Traefik reads only the services that have `traefik.enable=true`.',
    mend: 'Add the label. If the route is meant to be off, set the label to `false`.',
    example: 'deploy:\n  labels:\n    - traefik.enable=true',
  },
  'copied-router': {
    title: 'Two services define different routers with one name',
    what: 'Both routes answer 404, and Traefik logs "defined multiple times with different configurations".',
    rule: 'The names of routers are shared by all stacks that one Traefik reads. Docker adds no prefix to them.',
    mend: 'Rename one router, and Traefik’s service of the same name.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.blog.rule=Host(`blog.test`)',
  },
  'several-orderers': {
    title: 'Several tasks of Traefik order certificates',
    what: 'Orders fail at random, and browsers see Traefik’s default certificate. Repeated orders reach the limits of Let’s Encrypt.',
    rule: 'Each task keeps its challenges in memory and orders its own certificates, even if the tasks share `acme.json`. The authority’s request may reach any task.',
    mend: 'Run one task of Traefik. If you need several, let another program order the certificates, and give them to Traefik as files.',
    example: 'deploy:\n  replicas: 1',
  },
  'own-name-too-late': {
    title: 'A server needs its own name before it is healthy',
    what: 'The server logs that it can’t resolve its own name, never becomes healthy, and is replaced again and again.',
    rule: 'A service’s name resolves only to healthy tasks. A container’s own hostname is in its `/etc/hosts` from the start.',
    mend: 'Give the service that name as its `hostname`, or use `localhost` in the setting.',
    example: 'hostname: kafka',
  },
} as const satisfies Record<string, Page>;
