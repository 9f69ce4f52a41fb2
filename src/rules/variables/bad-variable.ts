// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import type { Cause } from '../cause';

export const badVariable: Cause = {
  code: 'bad-variable',
  errorTexts: [/invalid interpolation format/i],
  isAboutFile: true,
  whileRunning: 'settled',
  page: {
    title: 'Docker can’t substitute a variable',
    what: 'Docker refuses the whole file.',
    rule: 'A dollar sign starts a variable: `$NAME`, `${NAME}`, `${NAME:-default}`, `${NAME:?message}`. Write `$$` for a literal dollar sign.',
    fix: 'Write `$$` for a dollar sign that belongs to a shell or an application in the container.',
    example: 'command: sh -c "echo $$HOSTNAME"',
  },
};
