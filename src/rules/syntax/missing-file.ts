import type { Cause } from '../cause';

export const missingFile: Cause = {
  code: 'missing-file',
  errorTexts: [/data must be larger than 0/i],
  level: 'harm',
  page: {
    title: 'A file that the stack needs is missing or empty',
    what: 'docker stack deploy stops with an error. It doesn’t remove the networks that it has already created.',
    rule: 'Docker reads the files of `env_file`, `secrets` and `configs` on the machine that you deploy from. Secrets and configs must have contents.',
    fix: 'Create the file, or correct its path, which is relative to the folder of the stack file.',
  },
};
