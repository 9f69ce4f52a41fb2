import { allCodes } from '../../rules/codes';
import { didYouMean } from '../options/words';
import { UsageError } from '../usage';

/** Returns the codes that `--ignore` names. Throws UsageError for a word that is no code of a finding. */
export function readIgnoredCodes(lists: readonly string[] = []): string[] {
  const codes = lists.flatMap((list) => list.split(',')).map((code) => code.trim());

  const unknown = codes.find((code) => !allCodes.includes(code));
  if (unknown === undefined) return codes;

  const advice = didYouMean(unknown, allCodes) || '. A report prints each problem’s code in brackets';
  throw new UsageError(`--ignore: '${unknown}' isn't a code${advice}`);
}
