import { onCopy } from '../testing/finders';
import { table } from '../testing/table';
import { refusedDeployment } from './refused';

export const tables = [
  table(
    onCopy(refusedDeployment),
    [
      'the copy refuses the deployment',
      { isTried: true, services: [], refusal: 'network edge not found' },
      'failure: network edge not found',
    ],
    ['it accepts the deployment', { refusal: undefined }],
  ),
];
