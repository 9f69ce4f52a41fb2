import { table } from '../testing/table';
import { unaskedRegistry } from './new-images';
import { noAnswer, onImage, pinned } from './testing/image-change';

export const tables = [
  table(
    onImage(unaskedRegistry),
    ['no registry was asked about a new tag', { image: 'app:2', running: 'app:1' }, 'whether the registry has app:2'],
    ['the service is new', { running: undefined }, 'app:2'],
    ['the tag runs already', { running: 'app:2' }],
    ['the digest runs already', { image: pinned, running: pinned }],
    ['no task starts', { starts: false }],
    ['the registry was asked in vain', { answer: noAnswer }],
  ),
];
