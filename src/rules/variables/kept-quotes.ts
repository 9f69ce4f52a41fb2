import type { Cause } from '../cause';

export const keptQuotes: Cause = {
  code: 'kept-quotes',
  mayExplainFailure: true,
  page: {
    title: 'The quotes become a part of the value',
    what: 'The process in the container gets the value with its quotes. If the value is a password, the login fails.',
    rule: 'In a list, `KEY="value"` is one string, and YAML removes only quotes around a whole string. docker stack deploy also keeps the quotes in an `env_file`, while docker compose removes them.',
    fix: 'Either remove the quotes, or put them around the whole `KEY=value` item. You can also use the form `KEY: value`.',
    example: 'environment:\n  - "GREETING=hello there"',
  },
};
