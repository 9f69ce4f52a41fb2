import type { Cause } from '../cause';

export const nestedDefault: Cause = {
  code: 'nested-default',
  page: {
    title: 'A variable’s default value can’t contain another variable',
    what: 'Docker doesn’t expand a variable inside another variable’s default. The container gets the inner variable’s name as literal text, including the braces.',
    rule: 'docker stack deploy reads a default value up to the next closing brace, and doesn’t expand variables in it. Only docker compose expands them.',
    fix: 'Use a single variable whose default is plain text, and set the variable in the shell that you deploy from.',
  },
};
