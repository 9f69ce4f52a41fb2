// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import type { Cause } from '../cause';

export const unsetVariable: Cause = {
  code: 'unset-variable',
  errorTexts: [/required variable \S+ is missing a value/i],
  isAboutFile: true,
  whileRunning: 'settled',
  page: {
    title: 'A variable in the stack file has no value',
    what: 'docker stack deploy replaces the variable with an empty string and continues, so you may not notice that an image tag or a password is empty.',
    rule: 'Variables come only from the shell in which you deploy. Unlike docker compose, docker stack deploy does not read a `.env` file.',
    fix: 'Give the variable a default, or mark it as required with `:?`. To use a `.env` file: `set -a; . ./.env; set +a; docker stack deploy ...`.',
    example: 'image: "app:${TAG:?say which}"',
  },
};
