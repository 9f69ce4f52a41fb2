import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { variablesIn } from '../../stack/compose/template';
import { textFix } from '../../stack/fixes/fix';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { isReadByShell, listUnsetUses } from './uses';

export const containerVariable: Cause = {
  code: 'container-variable',
  inFiles: checkContainerVariables,
  page: {
    title: 'Docker substitutes a variable during deployment, before the container can read it',
    what: 'Docker replaces the variable in the command with an empty string, although the service’s `environment` sets it.',
    rule: 'docker stack deploy replaces variables before anything starts, with values from its own environment. It doesn’t look at `environment` of the service.',
    fix: 'If a shell runs the command, write two dollar signs, so that it reads the variable. Otherwise write the value itself.',
    example: 'command: sh -c "echo $$GREETING"\nenvironment: {GREETING: hello}',
  },
};

function checkContainerVariables({ view }: FileFacts, report: Report): void {
  for (const { name, path, filledBy } of listUnsetUses(view))
    if (filledBy === 'container') reportForContainer(view, report, path, name);
}

function reportForContainer(view: StackView, report: Report, path: Path, name: string): void {
  const hasShell = isReadByShell(view, path);
  const message = hasShell
    ? say(
        'docker stack deploy replaces "{0}" with an empty value from your shell before the container sees it. Write two dollar signs to use the container’s variable.',
        `$${name}`,
      )
    : say(
        'docker stack deploy replaces "{0}" with an empty value from your shell, and this command has no shell that could read the container’s variable. Write the value itself.',
        `$${name}`,
      );

  const { verbatim } = view.sourceOf(path).document.locate(path);
  const uses = verbatim ? variablesIn(verbatim.text).filter((use) => use.name === name) : [];
  const edits = uses.map(({ start }) => ({ start: verbatim!.start + start, end: verbatim!.start + start, text: '$' }));
  const range = uses[0] && { start: verbatim!.start + uses[0].start, end: verbatim!.start + uses[0].end };
  const fixes = hasShell ? [textFix(view.sourceOf(path), path, say('Double the dollar sign'), edits)] : [];
  report.add(view, path, 'warning', message, { range, fixes });
}
