import { table } from '../testing/table';
import { misspeltImage } from './image-name';
import { onImage } from './testing/image-change';

export const tables = [
  table(
    onImage(misspeltImage),
    [
      'a name is close to that of a popular image',
      { image: 'ngnix', meantImages: { ngnix: 'nginx' } },
      'Did you mean nginx?',
    ],
    ['it is another image that is close', { image: 'acme/app' }],
  ),
];
