import { isHarmless } from './harmless';

const credential =
  /pass(?:w(?:or)?d|phrase|code)|(?<!by|com|proxy_)pass(?:[_\d]|$)|pwd|secret|token(?!iz)|credential|authorization|webhook|(?:api|app|access|private|encryption|license|signing|master|auth)_?key|(?:^|_)(?:pw|psk|pat|pin|otp|creds?|keys?|salt|pepper|sig|signature|bearer|mnemonic)(?:[_\d]|$)|(?:auth|cookie|dsn|jwt|encrypt|(?:bind|root|admin|db)pw)$/;

/** Matches the endings of names that describe a credential but don't hold it. */
const about =
  /(?:file|_(?:dir|path|stdin|name|user|username|host|port|endpoint|method|type|mode|algorithm|encryption|prefix|header|size)|token_ur[il]|error|exception|warning)$/;

const isSwitch = (value: string): boolean => /^(?:yes|no|true|false|on|off|[01])$/i.test(value);

/**
 * Returns true if the name of a variable, option or label marks its value as a credential: `DB_PASSWORD`,
 * `githubToken`.
 */
export function isNamedCredential(given: string, value: string): boolean {
  const name = given
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/\W/g, '_')
    .toLowerCase();
  if (value === '' || !credential.test(name) || about.test(name) || isSwitch(value)) return false;
  if (/^(?:\/var)?\/run\/secrets\/[\w./-]+$/.test(value)) return false;
  if (/expir|length|lifetime|timeout|ttl/.test(name) && /^\d+[a-z]{0,3}$/.test(value)) return false;
  if (name.endsWith('auth') && /^(?:none|basic|htpasswd|token|trust|md5|scram-sha-256)$/.test(value)) return false;
  return !(/(?:key|credentials|^(?:old)?pwd)$/.test(name) && /^\.?\//.test(value) && isHarmless(value));
}

/**
 * Returns true if a label or option holds a credential. Only the name's last segment counts, as
 * `routers.secret-shop.rule` contains a user-chosen name.
 */
export function isCredentialOption(name: string, value: string): boolean {
  const last = name.replace(/\.(?:value|\d+)$/, '').replace(/^.*\./, '');
  return isNamedCredential(last, value) && !(/^keys?$/i.test(name) && isHarmless(value));
}
