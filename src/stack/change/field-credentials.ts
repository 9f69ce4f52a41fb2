// Finds the credentials in a setting of a service, however they got there.
import { credentialsIn } from '../../formats/credentials/in-text';
import { emptyCredentialContext } from '../../formats/credentials/known';
import { isCredentialOption } from '../../formats/credentials/names';
import { findPlaceholderText } from '../../formats/placeholder-contents';
import type { FieldChange } from '../compare/compare-stack';
import type { Path, YamlValue } from '../yaml/values';
import { isList } from '../yaml/values';
import { textOfValue } from './variable-uses';

/** The search for credentials knows a command by this character before each of its words. */
const readText = (value: YamlValue | undefined): string =>
  isList(value) ? textOfValue(['', ...value], '\0') : textOfValue(value);

/** These only name an object. */
const namingKeys: ReadonlySet<unknown> = new Set(['image', 'secrets', 'configs', 'networks']);

/** A value that only looks generated, as a commit's hash does, doesn't count. */
export function listCredentials(path: Path, value: YamlValue | undefined): string[] {
  const text = readText(value);
  if (namingKeys.has(path[0])) return [];
  if (isCredentialOption(String(path.at(-1)), text)) return [text];

  return credentialsIn(text, emptyCredentialContext, false)
    .map((span) => text.slice(...span))
    .filter((credential) => credential.trim() !== '');
}

/** Returns the credentials that the new value has, and the old one lacks. */
export function listNewCredentials({ path, old, new: now }: FieldChange): string[] {
  const known = listCredentials(path, old);
  return listCredentials(path, now).filter((credential) => !known.includes(credential));
}

/** Returns the credentials that the old value has, and the new one lacks. */
export const listLostCredentials = ({ path, old, new: now }: FieldChange): string[] =>
  listNewCredentials({ path, old: now, new: old });

/** The user of an address, with an empty password. */
const emptyPassword = /:\/\/[^\s/:@]*:@/;

/** True if a setting stays, but has nothing or cipher text where its credential was. */
export function isCredentialEmptied(field: FieldChange): boolean {
  if (field.new === undefined) return false;

  const old = readText(field.old);
  const now = readText(field.new);
  const isNewPlaceholder = findPlaceholderText(now) !== undefined && findPlaceholderText(old) === undefined;
  const isGone = (credential: string) =>
    isNewPlaceholder ||
    old.replaceAll(credential, '').replaceAll('\0', '').trim() === now.replaceAll('\0', '').trim() ||
    (old.includes(`:${credential}@`) && emptyPassword.test(now));
  return listLostCredentials(field).some(isGone);
}
