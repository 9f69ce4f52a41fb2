import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { noImage } from './no-image';

export const examples: readonly Example[] = [
  { bad: services('web: {build: .}'), marks: 'web', fine: services('web: {build: ., image: x}') },
];

const web = (more: object) => ({ stack: { services: { web: more } } });

export const tables = [
  table(
    inFiles(noImage),
    ['a service has only a build', web({ build: '.', user: 'app' }), /^failure at web: .*doesn’t build images/],
    ['it has an image too', web({ image: 'acme/web' })],
    ['it has neither', web({ build: undefined }), /has no image\.$/],
  ),
];
