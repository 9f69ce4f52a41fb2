import { expect, it } from 'vitest';
import { pullErrorIn } from './image-missing';

const manifest = 'https://localhost:5000/v2/app/manifests/1';
const resolving = 'failed to resolve reference "localhost:5000/denied-timeout:1"';

it.each([
  ['No such image: unauthorized:1', 'image'],
  ["pull access denied for app, repository does not exist or may require 'docker login'", 'image'],
  ['manifest for app:1 not found: manifest unknown', 'image'],
  ['repository app not found: name unknown', 'image'],
  [`${resolving}: localhost:5000/denied-timeout:1: not found`, 'image'],
  ['error from registry: unsupported', 'image'],
  ['error from registry: unauthorized to access repository: app, action: pull', 'login'],
  ['unauthorized: authentication required', 'login'],
  [`Head "${manifest}": denied`, 'login'],
  [`Head "${manifest}": no basic auth credentials`, 'login'],
  [`${resolving}: unexpected status from HEAD request to ${manifest}: 403 Forbidden`, 'login'],
  ['unauthorized: incorrect username or password', 'stored-login'],
  [
    'pull access denied for app, repository does not exist: denied: Your authorization token has expired',
    'stored-login',
  ],
  ['toomanyrequests: You have reached your pull rate limit', 'limit'],
  [`${resolving}: unexpected status from HEAD request to ${manifest}: 429 Too Many Requests`, 'limit'],
  ['Get "https://localhost:5000/v2/": dial tcp 127.0.0.1:5000: connect: connection refused', 'unreachable'],
  [`${resolving}: failed to do request: Head "${manifest}": tls: x509: certificate has expired`, 'unreachable'],
  ['error while mounting volume: permission denied', undefined],
  ['failed to initialize logging driver: dial tcp 127.0.0.1:24224: connect: connection refused', undefined],
])('%s is a failed pull of the kind %s', (error, kind) => {
  expect(pullErrorIn(error)).toBe(kind);
});
