import { say } from '../../stack/checks/file-problem';
import { listRelativeMounts } from '../../stack/checks/relative-mounts';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const missingMount: Cause = {
  code: 'missing-mount',
  whileRunning: 'settled',
  inFiles: checkMounts,
  sumUp: (names) =>
    say(
      '{0} mounted paths aren’t in this checkout, and a swarm doesn’t create them: {1}.',
      names.length,
      names.join(', '),
    ),
  page: {
    title: 'The mounted path isn’t in the checkout',
    what: 'The node rejects the task: "bind source path does not exist".',
    rule: 'docker compose creates the missing source of a bind mount as a folder, but a swarm doesn’t.',
    details: [
      'It is a warning, because the node may have the path. It is only a note if Git ignores the path, a script of the repository writes it, or it is outside the repository.',
    ],
    fix: 'Correct the path, which is relative to the folder of the stack file, or create it before you deploy.',
  },
};

function checkMounts({ view, absentMounts, meantAbsent }: FileFacts, report: Report): void {
  for (const { file, name, view: layer, path } of listRelativeMounts(view)) {
    if (!absentMounts?.has(file)) continue;

    const message = say('The path "{0}" isn’t in this checkout, and a swarm doesn’t create it.', name);
    report.add(layer, path, meantAbsent?.has(file) ? 'note' : 'warning', message, { group: { key: '', name } });
  }
}
