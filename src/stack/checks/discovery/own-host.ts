import type { Report } from '../../../rules/check/report';
import type { Software } from '../../../simulation/daemon/images/software';
import type { ComposeService } from '../../compose/types';
import { changePartTo } from '../change-to';
import { say } from '../diagnostic';
import { serviceFacts } from '../effective-service';
import type { StackView } from '../stack-view';
import type { Reference } from './references';
import { usualPorts } from './served-ports';
import { findSharers } from './texts';

const anyDatabaseVariable = /(^|_)(db|database)(_|$)/i;

/** Returns true if a variable's name, such as `PGHOST` or `DB_HOST`, stands for a kind of server. */
function namesServer(variable: string, { role, variableWords = [] }: Software): boolean {
  if (role === 'database' && anyDatabaseVariable.test(variable)) return true;

  // A short word must start a part of the name, or `pg` would match `JPG_HOST`.
  const name = `_${variable.toLowerCase()}`;
  return variableWords.some((word) => name.includes(word.length < 4 ? `_${word}` : word));
}

/**
 * Warns if `localhost` clearly means another service: the stack's only server of the kind that the port or variable
 * name implies.
 */
export function checkOwnHost(
  view: StackView,
  report: Report,
  name: string,
  reference: Reference,
  networks: readonly string[],
): void {
  const { in: text, port, start, host } = reference;
  const service = view.config.services[name]!;
  if (text.place !== 'environment' && text.place !== 'command') return;
  // A file that several services share may hold the server's own settings.
  if (findSharers(view, text).length > 0) return;

  const isMeant = (other: ComposeService) => {
    const { software } = serviceFacts(other);
    if (!software.variableWords) return false;
    return port === undefined ? namesServer(text.key, software) : usualPorts(other)?.includes(port);
  };
  const meant = view.services.filter(([key, other]) => key !== name && isMeant(other));
  const [target] = meant;
  if (meant.length !== 1 || isMeant(service) || !target) return;
  if (!view.networksOf(target[1]).some((network) => networks.includes(network))) return;
  const part = { offset: text.offset + start, length: host.length };
  const fixes = changePartTo(text.layer ?? view, text.path, part, target[0]);
  const message = say(
    '"{0}" points to the container of "{1}" itself. Did you mean the service "{2}"?',
    host,
    name,
    target[0],
  );
  report.add(text.layer ?? view, text.path, 'warning', 'own-localhost', message, { part, fixes });
}
