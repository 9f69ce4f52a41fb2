import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { badImage } from './bad-image';

export const examples: readonly Example[] = [
  { bad: services('web: {image: Nginx}'), marks: 'Nginx', fine: services('web: {image: "Reg.io/x:V1"}') },
];

const named = (image: string | undefined) => ({ stack: { services: { web: { image, user: 'app' } } } });

export const tables = [
  table(
    inFiles(badImage),
    ['the path has a capital letter', named('acme/Web:1'), 'failure at acme/Web:1'],
    ['only the registry and the tag have capitals', named('Reg.io/web:V1')],
    ['the digest is an unset variable', named('acme/web@$DIGEST')],
    ['the service has no image, which is another cause', named(undefined)],
  ),
];
