import { table } from '../testing/table';
import { removedSettings } from './removed-settings';
import { isRevert, onChange, withContainer } from './testing/service-change';

const configured = withContainer({ Env: ['DB_HOST=db'] });

export const tables = [
  table(
    onChange(removedSettings),
    ['the change removes a variable', { from: configured, to: {} }, /^doubt: .*works without .*DB_HOST/],
    ['it keeps the variable', { to: configured }],
    ['it is a revert', isRevert],
  ),
];
