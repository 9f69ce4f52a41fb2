// Judges the password with which a client logs in to the server that it reaches.
import type { ServiceSpec } from '../../api';
import { say } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import { otherPassword } from '../../rules/secrets/other-password';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { envToMap } from '../../simulation/daemon/images/words';
import type { Login } from '../../stack/checks/discovery/logins';
import { acceptedPasswords } from '../../stack/checks/discovery/logins';
import type { Outcome } from './connection';
import type { CopyView } from './copy-view';
import { restsOnSecrets } from './invented';
import { fails } from './outcomes';

/** Returns a failure if the server sets another password than the client has. */
export function refusedLogin(copy: CopyView, client: string, server: string, login: Login): Outcome | undefined {
  const [task] = copy.tasksOf(server);
  if (!task) return undefined;

  const { definition } = task.container;
  const service = copy.service(server);
  const passwordsIn = (spec: ServiceSpec | undefined): string[] => {
    const { Env, Command, Args, Configs, Mounts } = spec?.TaskTemplate.ContainerSpec ?? {};
    // Users make the accounts for other stacks by hand.
    const isShared = stackOf(service) !== stackOf(copy.service(client));
    const settings = {
      facts: imageFacts(definition),
      variables: Object.fromEntries(envToMap(Env ?? [])),
      command: [...(Command ?? []), ...(Args ?? [])],
      mayHaveMoreAccounts: isShared || Boolean(Configs?.length || Mounts?.some(({ Type }) => Type === 'bind')),
    };
    return acceptedPasswords(settings, login);
  };

  const accepted = passwordsIn(service.Spec);
  if (accepted.length === 0 || accepted.includes(login.password)) return undefined;

  // A database keeps the password with which it created its data.
  const keepsPassword = definition.firstStartPasswords && service.Spec.TaskTemplate.ContainerSpec?.Mounts?.length;
  const earlier = keepsPassword ? copy.formerSpecsOf(server) : [];
  if (earlier.some((spec) => passwordsIn(spec).includes(login.password))) return undefined;

  const cause = say('{0} logs in to {1} with a password that differs from the one that {1} sets.', client, server);
  restsOnSecrets(cause, [login.password, ...accepted]);
  return fails(otherPassword.code, cause, say('Give {0} the same password as {1}.', client, server));
}
