// Judges what a change of a server's accounts and databases means for a client that reaches it.
import type { ContainerSpec } from '../../api';
import { hiddenValue } from '../../formats/credentials';
import { say } from '../../formats/message';
import { commandLineOf } from '../../observation/data/servers';
import { shortList } from '../../observation/swarm-problem';
import { firstStartSetting } from '../../rules/data/first-start-setting';
import { otherPassword } from '../../rules/secrets/other-password';
import type { ImageFacts } from '../../simulation/daemon/images/facts';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { envToMap } from '../../simulation/daemon/images/words';
import { requiredPasswords } from '../../stack/checks/discovery/logins';
import { findIgnoredSettings } from '../../stack/data/first-start';
import type { Outcome } from './connection';
import type { CopyView } from './copy-view';
import { fails, notChecked, partly } from './outcomes';

/** Returns undefined if the change of the server doesn't concern the client. */
export function judgeChangedServer(
  copy: CopyView,
  client: string,
  server: string,
  hasLogin: boolean,
): Outcome | undefined {
  const old = containerIn(copy.earlier, server);
  const now = containerIn(copy, server);
  const own = containerIn(copy, client);
  if (!old || !now || !own || old === now || client === server) return undefined;

  const { images } = copy.trial;
  const { settings = [], passwords = [] } = findIgnoredSettings(old, now, images) ?? {};
  const variables = envToMap(now.Env ?? []);
  const used = settings.filter((name) => hasValue(own, variables.get(name)));
  if (used.length > 0) {
    const cause = say(
      '{0} reads {1} only at its first start, so it may not know the new value.',
      server,
      shortList(used),
    );
    return partly(firstStartSetting.code, cause);
  }

  const facts = imageFacts(now.Image, images);
  const required = listPasswords(now, facts);
  const wasOpen = listPasswords(old, facts).length === 0 && !hasFiles(old);
  const keepsAccounts = settings.length + passwords.length > 0;
  if (hasLogin || !wasOpen || keepsAccounts || required.length === 0) return undefined;
  if (required.some((password) => hasValue(own, password))) return undefined;

  const hasUnreadPassword =
    settingsText(own).includes(hiddenValue) || (required.includes(undefined) && passwordWord.test(settingsText(own)));
  if (hasFiles(own) || hasUnreadPassword)
    return notChecked(
      say('{0} now asks for a password, and Swarmscope can’t tell whether {1} has it.', server, client),
    );

  const cause = say('{0} now asks for a password, and {1} doesn’t have it.', server, client);
  return fails(otherPassword.code, cause, say('Give {0} the same password as {1}.', client, server));
}

const passwordWord = /pass|pwd|auth/i;
const fileName = /\.\w+$|conf|^\/etc\/(?!localtime|timezone)/;

const containerIn = (copy: CopyView | undefined, service: string): ContainerSpec | undefined =>
  copy?.services.get(service)?.Spec.TaskTemplate.ContainerSpec;

const settingsText = (container: ContainerSpec): string =>
  [...(container.Env ?? []), commandLineOf(container)].join('\n');

const hasValue = (container: ContainerSpec, value = ''): boolean =>
  value !== '' && settingsText(container).includes(value);

/** True if a container gets files that may hold a password. */
const hasFiles = ({ Secrets = [], Configs = [], Mounts = [] }: ContainerSpec): boolean =>
  Secrets.length + Configs.length > 0 || Mounts.some(({ Target = '' }) => fileName.test(Target));

function listPasswords({ Env = [], Command = [], Args = [] }: ContainerSpec, facts: ImageFacts) {
  const variables = Object.fromEntries(envToMap(Env));
  return requiredPasswords({ facts, variables, command: [...Command, ...Args], mayHaveMoreAccounts: false });
}
