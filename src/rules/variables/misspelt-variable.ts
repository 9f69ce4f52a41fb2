import { closestSpelling } from '../../formats/spelling';
import type { Requirement } from '../../simulation/daemon/images/facts';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposeService } from '../../stack/compose/types';
import { changeWord, keyRangeOf, pairsAt } from '../../stack/proxies/pairs';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const misspeltVariable: Cause = {
  code: 'misspelt-variable',
  provenBy: 'server',
  stopsTasks: { symptom: 'exit', isAtOnce: true },
  inFiles: checkRequiredVariables,
  mayBeSolvedBy: 'extends',
  page: {
    title: 'A variable that the image needs is misspelt',
    what: 'The container exits at its first start, because it lacks the variable.',
    rule: 'Some images don’t start without a certain variable, such as a database without a password. Swarmscope reports a variable with almost that name.',
    fix: 'Correct the variable’s name.',
    example: 'environment:\n  POSTGRES_PASSWORD_FILE: /run/secrets/db-password',
  },
};

function checkRequiredVariables({ view }: FileFacts, report: Report): void {
  for (const [name, service] of view.services)
    for (const requirement of listRequirements(service)) checkRequirement(view, report, name, requirement);
}

/** Another program has other needs, and an env file that we can't read may have any variable. */
function listRequirements(service: ComposeService): readonly Requirement[] {
  const { definition } = serviceFacts(service);
  const [program] = service.command ?? [];
  const startsServer = program === undefined || program.startsWith('-') || program === definition?.command?.[0];
  return startsServer && !service.entrypoint && !service.env_file ? (definition?.required ?? []) : [];
}

function checkRequirement(view: StackView, report: Report, service: string, { any }: Requirement): void {
  const names = any.flatMap((wanted) => (wanted.includes('=') ? wanted.split('=', 1) : [wanted, `${wanted}_FILE`]));
  const variables = pairsAt(view, ['services', service, 'environment']);
  if (variables.some(({ key }) => names.includes(key))) return;

  for (const pair of variables) {
    const { key } = pair;
    const meant = closestSpelling(key, names, key.length < 12 ? 1 : 2);
    if (!meant) continue;

    const range = keyRangeOf(pair, { offset: 0, length: key.length });
    const message = say(
      'The image of "{0}" needs "{1}" for its first start, and doesn’t read "{2}".',
      service,
      meant,
      key,
    );
    report.add(pair.view, pair.path, 'failure', message, { range, fixes: changeWord(pair, range, key, meant) });
    return;
  }
}
