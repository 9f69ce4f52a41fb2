import type { Cause } from '../cause';

export const lostDollar: Cause = {
  code: 'lost-dollar',
  page: {
    title: 'Docker removes a dollar sign from this value when you deploy',
    what: 'The command gets the text without the dollar sign: `$?` becomes `?`, and a password hash such as `$apr1$…` no longer matches its password.',
    rule: 'docker stack deploy reads the word after a dollar sign as a variable’s name. A dollar sign without such a name is normally an error. But if the same string has a variable further on, Docker silently drops that dollar sign.',
    fix: 'Write `$$` for a dollar sign that belongs to a password hash, a shell or an application in the container.',
    example: 'command: sh -c "run; echo $$?"',
  },
};
