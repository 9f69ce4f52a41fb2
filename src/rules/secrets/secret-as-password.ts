import type { Cause } from '../cause';

export const secretAsPassword: Cause = {
  code: 'secret-as-password',
  page: {
    title: 'A secret’s path is used as the password',
    what: 'The password is the text `/run/secrets/NAME`. Anyone can guess it, and a login with the real secret fails.',
    rule: 'Docker mounts a secret as a file, and never puts its contents into a variable. An own program may read the file, so it gets only a note.',
    fix: 'Use the image’s variable for a file, which usually ends in `_FILE`. A database that already has data keeps its old password until you change it there.',
    example: 'environment:\n  POSTGRES_PASSWORD_FILE: /run/secrets/db-password',
  },
};
