// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import { say } from '../../stack/checks/file-problem';
import { variablesIn } from '../../stack/compose/template';
import { markSafe, textFix } from '../../stack/fixes/fix';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { listTemplates, rangeInTemplate } from './uses';

export const swallowedText: Cause = {
  code: 'swallowed-text',
  isAboutFile: true,
  inFiles: checkSwallowed,
  page: {
    title: 'Docker drops the text that follows a variable',
    what: 'In `app:$TAG-alpine`, docker stack deploy reads `-alpine` as the default of `TAG`. When `TAG` is set, the image name therefore loses `-alpine`.',
    rule: 'If a dash directly follows a variable’s name, Docker reads the text after the dash as the variable’s default value, even without braces.',
    fix: 'Put braces around the variable’s name.',
    example: 'image: "app:${TAG}-alpine"',
  },
};

/** Matches the rest of `${NAME:-default}` behind its name. Such a variable has lost only its opening brace. */
const closedDefault = /^:-[^{}]*\}/;

/** Reports `$NAME-text`: Docker reads the text as a default, and drops it when the variable is set. */
function checkSwallowed({ view }: FileFacts, report: Report): void {
  for (const { text, path } of listTemplates(view)) {
    for (const { name, start, end, swallowed } of variablesIn(text)) {
      if (swallowed === undefined) continue;
      const range = rangeInTemplate(view, path, start, end);
      const message = say(
        'docker stack deploy reads "{0}" as the default value of the variable "{1}", so this text is lost when "{1}" is set. Put braces around the variable’s name.',
        swallowed,
        name,
      );
      const hasClosingBrace = closedDefault.test(text.slice(start + 1 + name.length));
      const edits = range ? [{ ...range, text: `\${${name}${hasClosingBrace ? '' : '}'}${swallowed}` }] : [];
      const fixes = [markSafe(textFix(view.sourceOf(path), path, say('Put braces around the name'), edits))];
      report.add(view, path, 'warning', message, { range, fixes });
    }
  }
}
