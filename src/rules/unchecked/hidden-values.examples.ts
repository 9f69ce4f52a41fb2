import { table } from '../testing/table';
import { valuesHidden } from './hidden-values';
import { onChange } from './testing/service-change';

const hiddenIn = (length: number) => ({
  change: { hiddenValues: new Map(Array.from({ length }, (_, index) => [`s${index}`, 'KEY'])) },
});

export const tables = [
  table(
    onChange(valuesHidden),
    ['a snapshot hides values of twelve services', { to: {}, ...hiddenIn(12) }, /KEY \(s11\)\.$/],
    ['it hides those of fourteen', hiddenIn(14), /and 2 more\.$/],
    ['it hides none', hiddenIn(0)],
  ),
];
