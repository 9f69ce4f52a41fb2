import { shortList } from '../../../observation/finding';
import type { Rivalry } from '../../../trials/complete/repository/rival-stacks';
import { t } from '../../../views/model/l10n';

const portList = (ports: Iterable<number>): string => shortList([...ports].map(String));

export const rivalNote = ({ stack, rival, moved }: Rivalry): string =>
  t(
    'The stacks {0} and {1} can’t run together, because both publish {2}. Here, {1} publishes {3}.',
    rival,
    stack,
    portList(moved.keys()),
    portList(moved.values()),
  );
