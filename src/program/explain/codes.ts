import { ignorableCodes } from '../../stack/checks/ignorable-codes';
import { didYouMean } from '../options/words';
import { UsageError } from '../usage';

/** Returns the codes that `--ignore` names. Throws UsageError for a word that is no code of a finding. */
export function readIgnoredCodes(lists: readonly string[] = []): string[] {
  const known = ignorableCodes();
  const codes = lists.flatMap((list) => list.split(',')).map((code) => code.trim());

  const unknown = codes.find((code) => !known.includes(code));
  if (unknown === undefined) return codes;

  const advice = didYouMean(unknown, known) || '. Each message ends with its code in brackets';
  throw new UsageError(`--ignore: '${unknown}' isn't a code${advice}`);
}
