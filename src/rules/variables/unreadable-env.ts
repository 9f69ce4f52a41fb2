import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { listUnsetUses } from './uses';

export const unreadableEnv: Cause = {
  code: 'unreadable-env',
  isAboutFile: true,
  inFiles: checkDotEnv,
  page: {
    title: 'The .env file is invalid',
    what: 'docker compose refuses to run with an invalid `.env` file. docker stack deploy ignores the file, but loading it into your shell may fail.',
    rule: 'Each line is `NAME=value`. Names have letters, digits, dots, dashes and underscores. Each quote needs a closing quote, on the same or a later line, and `$` starts a variable.',
    fix: 'Close the quote, or correct the name on the line that the error names.',
    example: 'GREETING="Hello, world"',
  },
};

/** The file matters only to a stack that has an unset variable. */
function checkDotEnv({ view, dotEnv }: FileFacts, report: Report): void {
  if (!dotEnv?.refusal) return;

  const use = listUnsetUses(view).find(({ filledBy }) => filledBy !== 'tool');
  if (!use) return;

  const { line, why } = dotEnv.refusal;
  report.add(view, use.path, 'warning', say('Can’t read the .env file next to this one: line {0}: {1}.', line, why));
}
