import type { Cause } from '../cause';

export const newerKey: Cause = {
  code: 'newer-key',
  isAboutFile: true,
  differsByValue: true,
  whileRunning: 'settled',
  page: {
    title: 'The file format version is too old for this key',
    what: 'Docker refuses the whole file, although a newer file format version supports the key.',
    rule: 'Docker validates a file against the format version that the file declares. Newer versions only add keys.',
    fix: 'Raise the file’s `version`, or remove the `version` line to use the newest file format.',
  },
};
