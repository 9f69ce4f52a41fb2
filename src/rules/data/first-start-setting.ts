import type { Cause } from '../cause';

export const firstStartSetting: Cause = {
  code: 'first-start-setting',
  level: 'doubt',
  connectionResult: 'partly checked',
  page: {
    title: 'A server ignores a setting after its first start',
    what: 'The image reads this variable or script only when it creates its data. For example, a new `POSTGRES_DB` creates no database in an existing volume.',
    details: ['The connection of a client that uses such a new database or user is only partly checked.'],
    fix: 'Make the same change in the running server before you deploy, or keep the old value.',
  },
};
