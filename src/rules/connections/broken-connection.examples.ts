import { table } from '../testing/table';
import { levelOfBrokenConnection } from './broken-connection';

export const tables = [
  table(
    (isDown: boolean) => [levelOfBrokenConnection([{ name: 'shop.example.com', isDown }])],
    ['no visitor of a site gets a good answer', true, 'failure'],
    ['some visitors do', false, 'harm'],
  ),
];
