import { table } from '../testing/table';
import { onChange } from './testing/service-change';
import { incompleteCopy } from './uncopied';

export const tables = [
  table(
    onChange(incompleteCopy),
    ['a service doesn’t run in the copy', { to: {}, change: { outside: ['shop_db'] } }, /^doubt.*shop_db/],
    ['the copy lacks a network', { change: { outside: [], uncopied: ['network back: no pool'] } }, 'no pool'],
    ['the copy is complete', { change: { outside: [] } }],
  ),
];
