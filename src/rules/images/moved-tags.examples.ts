import { table } from '../testing/table';
import { movedTags } from './moved-tags';
import { noAnswer, onImage } from './testing/image-change';

export const tables = [
  table(
    onImage(movedTags),
    [
      'no registry was asked about a running tag',
      { image: 'app:2', running: 'app:2' },
      /^note: .*replaces the tasks that use it\.$/,
    ],
    ['the registry gave no answer', { answer: noAnswer }, 'gave no answer: timeout'],
    ['the registry has answered', { answer: { kind: 'found' } }],
    ['the registry denies Docker the digest too', { answer: { ...noAnswer, isDenied: true } }],
    ['it does so despite a login', { answer: { ...noAnswer, isDenied: true }, withRegistryAuth: true }],
    ['the deployment asks no registry', { resolveImage: 'never' }],
    ['the tag is a new one', { running: 'app:1' }],
    ['the swarm is simulated', { state: [] }],
  ),
];
