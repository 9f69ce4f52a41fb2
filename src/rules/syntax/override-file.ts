import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const overrideFile: Cause = {
  code: 'override-file',
  isAboutFile: true,
  inFiles: reportBaseFile,
  page: {
    title: 'This file overrides another one',
    what: 'The file isn’t a whole stack, so Swarmscope checked it together with the base file beside it.',
    rule: 'docker stack deploy reads only the files that `-c` names. Unlike docker compose, it doesn’t look for an override file.',
    fix: 'Pass both files when you deploy, the base file first. To check other files together, pass each with `-c`.',
  },
};

function reportBaseFile({ view, isBaseAssumed }: FileFacts, report: Report): void {
  if (!isBaseAssumed) return;

  const [base, override] = view.loaded.sources.map(({ name }) => name.replace(/^.*[/\\]/, ''));
  const message = say(
    'This file overrides "{0}", so the two were checked together. Deploy them with "-c {0} -c {1}".',
    base!,
    override!,
  );
  report.add(view, ['services'], 'note', message, { key: true });
}
