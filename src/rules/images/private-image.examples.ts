import { table } from '../testing/table';
import { privateImage } from './private-image';
import { loggedIn, noAnswer, onImage } from './testing/image-change';

export const tables = [
  table(
    onImage(privateImage),
    [
      'the registry wants a login that only the user has',
      { image: 'app:2', answer: { ...noAnswer, isDenied: true }, ...loggedIn },
      'doubt',
    ],
    ['the deployment sends the login', { withRegistryAuth: true }],
    ['no task starts', { starts: false }],
    ['no registry was asked', { answer: undefined }],
    ['the lookup has failed in another way', { answer: { isDenied: false } }],
    ['the user has no login either', { logins: undefined }],
  ),
];
