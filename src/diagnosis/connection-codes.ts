/** The codes of tried connections, besides those of a network trace. */
export const codesOfConnections = [
  'no-shared-network',
  'unknown-name',
  'stale-alias',
  'no-way-out',
  'port-not-served',
  'loopback-only',
  'own-localhost',
  'proxy-error',
  'missing-port-label',
  'unpublished-port',
  'no-route',
  'redirect-loop',
  'wrong-service',
  'proxy-health-check',
  'unknown-setting',
  'other-protocol',
  'other-port',
  'other-answer',
  'no-request',
  'stand-in',
  'no-task',
  'no-proxy',
  'backup-server',
  'too-many',
] as const;

export type ConnectionCode = (typeof codesOfConnections)[number];
