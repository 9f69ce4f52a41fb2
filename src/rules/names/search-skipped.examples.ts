import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { searchSkipped } from './search-skipped';
import { web } from './testing/stacks';

const searching = (image: string) =>
  services(`a: {image: ${image}, dns_search: [corp.test], environment: {A: "http://files"}}`);

export const examples: readonly Example[] = [{ bad: searching('alpine'), marks: 'files', fine: searching('debian') }];

const client = (container: object) => ({ services: { app: { container } } });

export const tables = [
  table(
    inFiles(searchSkipped),
    [
      'an Alpine image needs a search domain',
      web({ image: 'acme/shop:alpine', dns_search: ['corp.test'], environment: { API_URL: 'http://files' } }),
      /^warning at files.*files\.corp\.test/,
    ],
    ['the image is based on Debian', web({ image: 'debian' })],
    ['the image is known to be based on Alpine', web({ image: 'caddy:2' }), 'warning at files'],
    ['it has no search domain', web({ dns_search: undefined })],
  ),
  table(
    onError(searchSkipped),
    [
      'an Alpine image with a search domain can’t resolve a short name',
      swarmWith({
        ...client({ Image: 'alpine', DNSConfig: { Search: ['corp.test'] } }),
        error: { answer: 'unresolved', host: 'files' },
      }),
      /^likely/,
    ],
    ['the name has a dot', { error: { host: 'files.eu' } }, /^likely/],
    ['a service has the name', { error: { host: 'db' } }],
    ['it has no search domain', client({ DNSConfig: undefined })],
    ['it sets ndots', client({ DNSConfig: { Options: ['ndots:2'] } })],
    ['the image is based on Debian', client({ Image: 'debian' }), /^possible/],
  ),
];
