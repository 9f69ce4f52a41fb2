import { table } from '../testing/table';
import { newTargetPort } from './target-port';
import { onPortChange } from './testing/change';

export const tables = [
  table(
    onPortChange(newTargetPort),
    [
      'a published port of an unknown image gets a new target',
      {
        before: { PublishedPort: 80, TargetPort: 3000 },
        wanted: { PublishedPort: 80, TargetPort: 4000 },
        undescribedImages: ['acme/web'],
      },
      /^doubt.*port 4000/,
    ],
    ['the target stays', { wanted: { TargetPort: 3000 } }],
    ['the published port is new', { wanted: { PublishedPort: 81 } }],
    ['a variable has the new target', { variables: ['PORT=4000'] }],
    ['the image is described', { undescribedImages: [] }],
    ['the service returns to an earlier spec', { isRevert: true }],
  ),
];
