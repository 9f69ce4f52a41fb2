import { table } from '../testing/table';
import { placeholderContents } from './placeholder-contents';
import { withVersion } from './testing/versions';

export const tables = [
  table(
    withVersion(placeholderContents),
    ['a secret’s file is blank', { version: { placeholder: 'blank' } }, /^harm: The file key.txt is blank/],
    ['it has real contents', { version: { placeholder: undefined } }],
    ['it is encrypted', { version: { placeholder: 'encrypted' } }, 'still encrypted'],
    ['it is a pointer', { version: { placeholder: 'pointer' } }, 'only points'],
    ['the swarm may have just that', { version: { isAssumed: true } }, /^doubt/],
  ),
];
