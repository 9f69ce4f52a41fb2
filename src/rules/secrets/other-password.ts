import { memoize } from 'es-toolkit/function';
import { readSecretAt } from '../../stack/checks/contents';
import type { ServerSettings } from '../../stack/checks/discovery/logins';
import { compareLogin, loginFor } from '../../stack/checks/discovery/logins';
import type { ServiceText } from '../../stack/checks/discovery/texts';
import { serviceTexts } from '../../stack/checks/discovery/texts';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { Lookup } from '../names/lookups';
import { listLookups } from '../names/lookups';

export const otherPassword: Cause = {
  code: 'other-password',
  level: 'harm',
  connectionResult: 'fails',
  mayExplainFailure: true,
  inFiles: checkLogins,
  page: {
    title: 'The database server has a different password for this user',
    what: 'The database server refuses the login, so the service exits or runs without its database.',
    rule: 'A database creates its users and passwords from its environment variables only once, when its volume is new. Later changes of the variables have no effect.',
    details: [
      'Swarmscope reads the client’s password in its URL, or in a variable such as `DB_PASSWORD`. On either side, it also reads the file of a secret that a variable such as `DB_PASSWORD_FILE` names. A plan also reports a change that gives a password to a server that had none, if the client still has none.',
      'A password in an env file or a base file may be unused in this service, so `check` only warns of it.',
    ],
    fix: 'Give both services the password from the same variable or secret.',
    example:
      'services:\n  app:\n    environment:\n      DB_PASSWORD: $DB_PASSWORD\n  db:\n    environment:\n      POSTGRES_PASSWORD: $DB_PASSWORD',
  },
};

/** Warns if a service logs in to a server of its stack with a password other than the one that the server sets. */
function checkLogins(facts: FileFacts, report: Report): void {
  const { view } = facts;
  // A service may have thousands of addresses, so the settings of each service are read only once.
  const variablesOf = memoize((client: string) => serviceTexts(view, client, 'environment'));
  const settingsOf = memoize((server: string) => readServer(view, server));

  for (const lookup of listLookups(facts, 'reached')) {
    const { client, target } = lookup;
    const server = settingsOf(target.service);
    if (target.service !== client && server.facts.family)
      checkLogin(facts, report, lookup, variablesOf(client), server);
  }
}

function readServer(view: StackView, name: string): ServerSettings {
  const server = view.config.services[name] ?? {};
  const { environment = {}, command = [], configs = [], volumes = [] } = server;
  const mayHaveMoreAccounts = configs.length > 0 || volumes.some(({ type }) => type === 'bind');
  return { facts: serviceFacts(server), variables: environment, command, mayHaveMoreAccounts };
}

function checkLogin(
  { view, contents }: FileFacts,
  report: Report,
  { client: name, reference, target: { service: target } }: Lookup<'reached'>,
  variables: readonly ServiceText[],
  server: ServerSettings,
): void {
  const login = loginFor(reference, variables);
  if (!login) return;

  const secretsOf = (service: string) => (path: string) =>
    readSecretAt(view, view.config.services[service] ?? {}, contents, path);
  if (compareLogin(server, login, { ofClient: secretsOf(name), ofServer: secretsOf(target) }) !== 'refused') return;

  const message = login.user
    ? say(
        '"{0}" logs in to "{1}" as "{2}", but "{1}" has a different password for that user.',
        name,
        target,
        login.user,
      )
    : say('"{0}" logs in to "{1}", but "{1}" has a different password.', name, target);
  report.add(login.in.layer ?? view, login.in.path, login.in.layer !== undefined ? 'warning' : 'harm', message, {
    host: reference.host,
  });
}
