// Applies the rule for credentials to a search for host names, because findings and connections print each host.
import { credentialsIn } from './in-text';
import { emptyCredentialContext } from './known';
import { isNamedCredential } from './names';
import type { Span } from './span';
import { isServerScheme, urlPasswords } from './urls';

/**
 * Overwrites the passwords of URLs, and keeps all positions. An unescaped `@`, `#` or `/` would otherwise make a part
 * of the password look like the host, and hide the real host.
 */
export function withBlankPasswords(text: string): string {
  if (!text.includes('@')) return text;

  let blanked = '';
  for (const [start, end] of urlPasswords(text)) blanked += text.slice(blanked.length, start) + '*'.repeat(end - start);
  return blanked + text.slice(blanked.length);
}

interface HostInText {
  readonly host: string;
  readonly start: number;
  readonly scheme?: string;
}

/** A data source name counts as a credential, but has a host beside its password. */
const dataSourceName = /dsn$/i;

/**
 * Returns a function that says whether an apparent host in a setting's value is really a part of a credential. `before`
 * holds the arguments that precede the value in a command.
 */
export function credentialHostsIn(name: string, value: string, before: string): (found: HostInText) => boolean {
  let credentials: readonly Span[] | undefined;

  return ({ host, start, scheme = '' }) => {
    if (isNamedCredential(name, value) && !dataSourceName.test(name) && !isServerScheme(scheme)) return true;

    credentials ??= credentialsIn(before + value, emptyCredentialContext);
    const from = before.length + start;
    return credentials.some(([first, end]) => first < from + host.length && from < end);
  };
}
