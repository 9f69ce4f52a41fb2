import { table } from '../testing/table';
import { newImage } from './new-image';
import { noAnswer, onImage } from './testing/image-change';

export const tables = [
  table(
    onImage(newImage),
    [
      'the lookup of a new tag has failed',
      { image: 'app:2', running: 'app:1', answer: noAnswer },
      /^doubt: .*"timeout"/,
    ],
    ['the tag runs already', { running: 'app:2' }],
    ['no registry was asked', { answer: undefined }],
  ),
];
