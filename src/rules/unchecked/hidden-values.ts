import { say } from '../../formats/message';
import { verbatim } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { limitOf } from '../on-copy';

export const valuesHidden: Cause = {
  code: 'hidden-values',
  isRemark: true,
  page: {
    title: 'The snapshot hides a value',
    what: 'A snapshot leaves out values that may be credentials, so the plan can’t tell whether they change.',
    fix: 'Plan against the running swarm with `--context` or `--host`.',
  },
  onCopy: findHiddenValues,
};

const maxServices = 12;

function* findHiddenValues({ hiddenValues: hidden }: ChangeFacts): Generator<Problem> {
  if (!hidden?.size) return;

  const values = [...hidden].slice(0, maxServices).map(([service, names]) => verbatim(`${names} (${service})`));
  if (hidden.size > maxServices) values.push(say('and {0} more', hidden.size - maxServices));

  const message = say(
    'Swarmscope doesn’t know whether these values change, because the snapshot hides them: {0}.',
    values,
  );
  yield limitOf(valuesHidden, [...hidden.keys()], message);
}
