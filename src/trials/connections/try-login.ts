// Judges the password with which a client logs in to the server that it reaches.
import type { ServiceSpec } from '../../api';
import { say } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import { otherPassword } from '../../rules/secrets/other-password';
import { untriedLogin } from '../../rules/secrets/untried-login';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { envToMap } from '../../simulation/daemon/images/words';
import { secretPath } from '../../stack/checks/contents';
import type { Login, ReadSecret, ServerSettings } from '../../stack/checks/discovery/logins';
import { compareLogin, requiredPasswords } from '../../stack/checks/discovery/logins';
import type { Outcome } from './connection';
import type { CopyView } from './copy-view';
import { restsOnSecrets } from './invented';
import { fails, partly } from './outcomes';

/** A copy may have invented a secret's contents, so only its name counts. */
const secretsIn =
  ({ TaskTemplate }: ServiceSpec): ReadSecret =>
  (path) => ({
    key: TaskTemplate.ContainerSpec?.Secrets?.find(({ File }) => secretPath({ target: File?.Name }) === path)
      ?.SecretName,
  });

/** Returns undefined if the server accepts the client's password, or asks for none. */
export function tryLogin(copy: CopyView, client: string, server: string, login: Login): Outcome | undefined {
  const [task] = copy.tasksOf(server);
  if (!task) return undefined;

  const { definition } = task.container;
  const service = copy.service(server);
  const settingsIn = (spec: ServiceSpec): ServerSettings => {
    const { Env, Command, Args, Configs, Mounts } = spec.TaskTemplate.ContainerSpec ?? {};
    // Users make the accounts for other stacks by hand.
    const isShared = stackOf(service) !== stackOf(copy.service(client));
    return {
      facts: imageFacts(definition),
      variables: Object.fromEntries(envToMap(Env ?? [])),
      command: [...(Command ?? []), ...(Args ?? [])],
      mayHaveMoreAccounts: isShared || Boolean(Configs?.length || Mounts?.some(({ Type }) => Type === 'bind')),
    };
  };
  const ofClient = secretsIn(copy.service(client).Spec);
  const resultWith = (spec: ServiceSpec) =>
    compareLogin(settingsIn(spec), login, { ofClient, ofServer: secretsIn(spec) });

  const result = resultWith(service.Spec);
  if (result === 'open' || result === 'accepted') return undefined;

  // A database keeps the password with which it created its data.
  const keepsPassword = definition.firstStartPasswords && service.Spec.TaskTemplate.ContainerSpec?.Mounts?.length;
  const earlier = keepsPassword ? copy.formerSpecsOf(server) : [];
  if (earlier.some((spec) => spec && resultWith(spec) === 'accepted')) return undefined;

  if (result === 'untried')
    return partly(
      untriedLogin.code,
      say('The request reaches {0}, but Swarmscope can’t compare the client’s password with the server’s.', server),
    );

  const cause = say('{0} logs in to {1} with a password that differs from the one that {1} sets.', client, server);
  restsOnSecrets(cause, [login.password, ...requiredPasswords(settingsIn(service.Spec)).flatMap((one) => one ?? [])]);
  return fails(otherPassword.code, cause, say('Give {0} the same password as {1}.', client, server));
}
