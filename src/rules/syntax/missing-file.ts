import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { locateFiles } from './referenced-files';

export const missingFile: Cause = {
  code: 'missing-file',
  provenBy: 'files',
  errorTexts: [/data must be larger than 0/i],
  level: 'harm',
  inFiles: checkFiles,
  sumUp: (names) =>
    say('{0} files don’t exist here. Create them before you deploy the stack: {1}.', names.length, names.join(', ')),
  page: {
    title: 'A file that the stack needs is missing or empty',
    what: 'docker stack deploy stops with an error. It doesn’t remove the networks that it has already created.',
    rule: 'Docker reads the files of `env_file`, `secrets` and `configs` on the machine that you deploy from. Secrets and configs must have contents.',
    details: [
      'It is only a note if Git ignores the file, a script of the repository writes it, or it is outside the repository.',
    ],
    fix: 'Create the file, or correct its path, which is relative to the folder of the stack file.',
  },
};

/** Reports missing or empty files that would stop a deployment. */
function checkFiles(facts: FileFacts, report: Report): void {
  const { view, meantAbsent } = facts;
  for (const { file, name, path, isEnvFile, data } of locateFiles(facts)) {
    if (data === null) {
      const message = say('The file "{0}" doesn’t exist here. Create it before you deploy the stack.', name);
      const level = meantAbsent?.has(file) ? 'note' : 'harm';
      report.add(view, path, level, message, { group: { key: '', name } });
    } else if (data === '' && !isEnvFile) {
      const message = say('The file "{0}" is empty, and the engine refuses empty secrets and configs.', name);
      report.add(view, path, 'failure', message);
    }
  }
}
