import { say } from '../../stack/checks/file-problem';
import { variablesIn } from '../../stack/compose/template';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { listTemplates, rangeInTemplate } from './uses';

export const nestedDefault: Cause = {
  code: 'nested-default',
  inFiles: checkDefaults,
  page: {
    title: 'A variable’s default value can’t contain another variable',
    what: 'Docker doesn’t expand a variable inside another variable’s default. The container gets the inner variable’s name as literal text, including the braces.',
    rule: 'docker stack deploy reads a default value up to the next closing brace, and doesn’t expand variables in it. Only docker compose expands them.',
    fix: 'Use a single variable whose default is plain text, and set the variable in the shell that you deploy from.',
  },
};

function checkDefaults({ view }: FileFacts, report: Report): void {
  for (const { text, path } of listTemplates(view)) {
    for (const { name, start, end, fallback } of variablesIn(text)) {
      if (!fallback?.includes('${')) continue;
      const message = say(
        'docker stack deploy doesn’t expand variables in a default value. If "{0}" isn’t set, the value is literally "{1}".',
        name,
        `${fallback}}`,
      );
      report.add(view, path, 'warning', message, { range: rangeInTemplate(view, path, start, end + 1) });
    }
  }
}
