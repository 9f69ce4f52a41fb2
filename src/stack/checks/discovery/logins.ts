// Compares the password that a client has for a server with the one that the server sets.
import { hiddenValue } from '../../../formats/credentials';
import { percentDecoded } from '../../../formats/percent';
import type { ImageFacts } from '../../../simulation/daemon/images/facts';
import { memoizeByObject } from '../../../simulation/runtime/once';
import { hasUnknownPart } from '../../compose/unknown';
import type { Reference } from './references';
import type { ServiceText } from './texts';

export interface Login {
  readonly user: string | undefined;
  /** The password, or with `isFile` the path of its file. */
  readonly password: string;
  readonly isFile?: boolean;
  /** The text that has the password. */
  readonly in: ServiceText;
}

const userInUrl = /:\/\/([^:@/\s]*):([^@/\s]+)@$/;
const userField = /\b(?:user(?: ?name| ?id)?|uid)=([^;&\s]+)/i;
/** A password ends at the separator of its text: a semicolon, an ampersand in a URL, or a comma or space otherwise. */
const passwordFields = {
  semicolons: /\b(?:password|pwd)=([^;]+)/i,
  url: /\bpassword=([^&]+)/i,
  other: /\bpassword=([^,\s]+)/i,
};
const hostEnding = /(?:host(?:_?name)?|server|addr(?:ess)?|ur[il])$/i;
const userEnding = /(?:user(?:_?name)?|login)$/i;
const passwordEnding = /(?:password|passwd|pass|pwd)$/i;
const passwordFileEnding = /pass(?:word)?_+file$/i;

/** Finds the first variable with each of these endings by the rest of its name, in lower case. */
const indexByStem = memoizeByObject((variables: readonly ServiceText[]) => {
  const index = (ending: RegExp) => {
    const fitting = variables.filter(({ key }) => ending.test(key));
    return new Map(fitting.reverse().map((one) => [one.key.replace(ending, '').toLowerCase(), one]));
  };
  return { user: index(userEnding), password: index(passwordEnding), passwordFile: index(passwordFileEnding) };
});

function passwordFieldIn(text: string): string | undefined {
  if (text.includes(';')) return passwordFields.semicolons.exec(text)?.[1]?.trim();
  if (!text.includes('://')) return passwordFields.other.exec(text)?.[1];

  const [, encoded] = passwordFields.url.exec(text) ?? [];
  return encoded && percentDecoded(encoded);
}

/** Finds the user and password for an address, in the same text or in variables with the same prefix. */
export function loginFor({ in: text, start }: Reference, beside: readonly ServiceText[]): Login | undefined {
  const [, user, password] = userInUrl.exec(text.text.slice(0, start)) ?? [];
  if (password) return { user: percentDecoded(user ?? '') || undefined, password: percentDecoded(password), in: text };
  if (text.place !== 'environment') return undefined;

  const stem = text.key.replace(hostEnding, '').toLowerCase();
  const siblings = stem === text.key.toLowerCase() ? undefined : indexByStem(beside);
  const named = userField.exec(text.text)?.[1] || siblings?.user.get(stem)?.text || undefined;

  const inText = passwordFieldIn(text.text);
  if (inText) return { user: named, password: inText, in: text };

  // A bare PASSWORD may be the client's own, and a user in the URL has a login of its own.
  const file = siblings?.passwordFile.get(stem);
  const sibling = file ?? siblings?.password.get(stem);
  const isUnrelated = (stem === '' && !named) || text.text.includes('@');
  if (!sibling?.text || isUnrelated) return undefined;

  return { user: named, password: sibling.text, in: sibling, ...(file && { isFile: true }) };
}

/** The settings with which a server starts. */
export interface ServerSettings {
  readonly facts: ImageFacts;
  readonly variables: Readonly<Record<string, string | null | undefined>>;
  readonly command: readonly string[];
  /** True if something other than these settings may create accounts, such as a mounted script. */
  readonly mayHaveMoreAccounts: boolean;
}

const passwordFlag = /(?:^|\s)--requirepass[ =]["']?([^\s"']+)/;
const acceptsAnyPassword = /_AUTH_METHOD=trust\b|--skip-grant-tables/;
/** Matches a value that a shell, a template or the program itself still replaces or reads. */
const placeholder = /^\/run\/secrets\/|\$[({A-Za-z_]|\{\{|^["']|["']$/;

const isLiteral = (password: string): boolean =>
  !placeholder.test(password) && !hasUnknownPart(password) && !password.includes(hiddenValue);

type Password = Pick<Login, 'password' | 'isFile'>;

/** Returns the passwords by user name. */
function accountsOf({ facts, variables, command }: ServerSettings): Map<string, Password> {
  const accounts = new Map<string, Password>();

  for (const { user = '', password, defaultUser } of facts.software.logins ?? []) {
    const name = variables[user] || defaultUser;
    const value = variables[password] || variables[`${password}_FILE`];
    if (name && value) accounts.set(name, { password: value, isFile: !variables[password] });
  }

  // The flag's value must be a whole word, or a password with a space would be cut.
  const [, flagged] = passwordFlag.exec(command.join(' ')) ?? [];
  const isCut = flagged && command.some((word) => word.startsWith(`${flagged} `));
  if (flagged && !isCut) accounts.set('default', { password: flagged });

  return accounts;
}

const trustsEveryone = memoizeByObject(({ variables, command }: ServerSettings): boolean => {
  const settings = [...Object.entries(variables).map((pair) => pair.join('=')), ...command];
  return settings.some((setting) => acceptsAnyPassword.test(setting));
});

/** Returns the passwords of which a client needs one. A password that the settings don't show is undefined. */
export function requiredPasswords(server: ServerSettings): (string | undefined)[] {
  if (trustsEveryone(server)) return [];

  return [...accountsOf(server).values()].map((password) => readPassword(password).text);
}

/** What is known of a password: the secret that holds it, and its text. */
export interface KnownPassword {
  readonly key?: string | undefined;
  readonly text?: string | undefined;
}

/** Returns the secret that a service has at a path. */
export type ReadSecret = (path: string) => KnownPassword | undefined;

const lastLineBreaks = /[\r\n]+$/;

function readPassword({ password, isFile }: Password, readSecret?: ReadSecret): KnownPassword {
  if (!isFile) return { text: isLiteral(password) ? password : undefined };

  const { key, text } = readSecret?.(password) ?? {};
  return { key, text: text?.replace(lastLineBreaks, '') };
}

/** `open`: the server asks for no password that we know of. `untried`: one of the two passwords is unknown. */
export type LoginResult = 'open' | 'accepted' | 'refused' | 'untried';

export function compareLogin(
  server: ServerSettings,
  login: Login,
  secrets: { readonly ofClient: ReadSecret; readonly ofServer: ReadSecret },
): LoginResult {
  const accounts = accountsOf(server);
  if (accounts.size === 0 || trustsEveryone(server)) return 'open';

  const { user } = login;
  const given = readPassword(login, secrets.ofClient);
  const fitting = [...accounts].filter(([name]) => user === undefined || name === user);
  const accepted = fitting.map(([, password]) => readPassword(password, secrets.ofServer));
  if (accepted.some(({ key, text }) => (key && key === given.key) || (text && text === given.text))) return 'accepted';

  // A client that names no user has one in its code, unless the server has only the default user.
  const mayHaveOwnAccount = user === undefined && server.mayHaveMoreAccounts && !accounts.has('default');
  const isKnown = accepted.length > 0 && [given, ...accepted].every(({ text }) => text !== undefined);
  return isKnown && !mayHaveOwnAccount ? 'refused' : 'untried';
}
