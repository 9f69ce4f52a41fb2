/** The codes of tried connections, besides those of a network trace. */
export const codesOfConnections = [
  'no-shared-network',
  'unknown-name',
  'stale-alias',
  'no-way-out',
  'port-not-served',
  'loopback-only',
  'login-refused',
  'logged-error',
  'error-responses',
  'own-localhost',
  'proxy-error',
  'missing-port-label',
  'misplaced-labels',
  'unpublished-port',
  'no-route',
  'redirect-loop',
  'wrong-service',
  'proxy-health-check',
  'other-password',
  'first-start-setting',
  'unknown-setting',
  'other-protocol',
  'other-port',
  'unknown-port',
  'other-answer',
  'no-request',
  'stand-in',
  'no-task',
  'no-proxy',
  'backup-server',
  'too-many',
  'standby',
] as const;

export type ConnectionCode = (typeof codesOfConnections)[number];

/** The findings of `check` that predict a broken connection, besides those that have its cause's code. */
export const checksOfConnections: Readonly<Record<string, readonly string[]>> = {
  'wrong-network': ['no-shared-network'],
  'unknown-name': ['ignored-name'],
  'proxy-error': [
    'unknown-entry-point',
    'traefik-name',
    'traefik-setting',
    'traefik-rule',
    'route-not-enabled',
    'copied-router',
  ],
};
