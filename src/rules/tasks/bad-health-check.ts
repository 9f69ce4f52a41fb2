import { changeTo } from '../../stack/checks/change-to';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { valueAt } from '../../stack/checks/stack-view';
import { hasUnknownPart } from '../../stack/compose/unknown';
import { markSafe, replacementFix } from '../../stack/fixes/fix';
import { toItems } from '../../stack/fixes/yaml/editor';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const badHealthCheck: Cause = {
  code: 'bad-health-check',
  provenBy: 'docker',
  stopsTasks: { symptom: 'unhealthy', keys: ['healthcheck'] },
  mayExplainFailure: true,
  inFiles: checkHealthCommands,
  page: {
    title: 'The health check does not run the command as you wrote it',
    what: 'Tasks never become healthy: they stay "starting", or Docker kills and restarts them. Names resolve to healthy tasks only.',
    rule: 'A health check’s `test` list starts with `CMD`, followed by each word of the command, or with `CMD-SHELL`, followed by one string. With any other first word, the check never runs, so the tasks stay in the state "starting".',
    fix: 'Write the health check’s command as a single string, so that a shell runs it.',
    example: 'healthcheck:\n  test: curl -f http://localhost/ || exit 1',
  },
};

const operators = new Set(['||', '&&', '|', ';']);

/** Reports health checks in list form that don't run the intended command (ORCH-119). */
function checkHealthCommands({ view }: FileFacts, report: Report): void {
  // The merge joins the lists of several files, which is a problem of its own.
  for (const layer of view.layers) checkFile(layer, report);
}

function checkFile(view: StackView, report: Report): void {
  for (const [name, { healthcheck }] of view.services) {
    const path: Path = ['services', name, 'healthcheck', 'test'];
    const test = healthcheck?.test ?? [];
    if (healthcheck?.disable || test.length === 0) continue;

    const [kind = '', ...words] = test;
    if (kind === 'CMD') checkWords(view, report, path, words);
    else if (kind === 'CMD-SHELL') checkShell(view, report, path, words);
    else if (kind !== 'NONE' && !hasUnknownPart(kind)) {
      const missing = test.length === 1 ? 'CMD-SHELL' : 'CMD';
      const message = say(
        'The health check never runs, and tasks stay "starting". Start its "test" list with CMD, CMD-SHELL or NONE.',
      );
      const written = toItems(valueAt(view.sourceOf(path).raw, path));
      const fixes = [markSafe(replacementFix(view, path, say('Add {0}', missing), [missing, ...written]))];
      report.add(view, [...path, 0], 'failure', message, { fixes });
    }
  }
}

function checkWords(view: StackView, report: Report, path: Path, words: readonly string[]): void {
  const [program = ''] = words;
  const kind = [...path, 0];
  if (words.length === 1 && /\S\s+\S/.test(program)) {
    const message = say('The health check always fails, because CMD looks for an executable named "{0}".', program);
    const fixes = [changeTo(view, kind, 'CMD-SHELL')];
    report.add(view, [...path, 1], 'failure', message, { fixes });
    return;
  }
  const at = words.findIndex((word) => operators.has(word) || /\s(\|\||&&)\s/.test(word));
  if (at < 0 || words.includes('-c')) return;
  const message = say(
    'CMD runs no shell, so "{0}" gets "{1}" as an argument. Use CMD-SHELL with a single string.',
    program,
    words[at]!,
  );
  // The arguments can be joined into one shell command only if none needs quoting.
  const isPlain = words.every((word) => operators.has(word) || /^[\w./:=@%+,-]+$/.test(word));
  const line = words.join(' ');
  const fixes = isPlain ? [replacementFix(view, path, say('Run the command in a shell'), line)] : [];
  report.add(view, [...path, at + 1], 'warning', message, { fixes });
}

function checkShell(view: StackView, report: Report, path: Path, words: readonly string[]): void {
  const [command = ''] = words;
  if (words.length < 2) return;
  const kind = [...path, 0];
  const message = say('CMD-SHELL runs only the first item: "{0}". Join all items into one string.', command);
  const isPlain = !/\s/.test(command) && !words.some((word) => operators.has(word));
  const fixes = isPlain ? [changeTo(view, kind, 'CMD')] : [];
  report.add(view, [...path, 2], 'warning', message, { fixes });
}
