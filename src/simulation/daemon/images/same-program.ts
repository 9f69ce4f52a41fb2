// Tells the tags that are versions of one program from those that name different ones, as `frontend` and `backend` do.
import { isImageReference, parseReference } from '../../../formats/reference';
import { catalogueEntries, plainName } from './catalogue/entries';
import { tagWords } from './catalogue/tags';

/** Matches the words of a tag that name a version, a commit, a branch or a stage. */
const versionWord =
  /\d|^(?:.?|[a-f]{7,}|sha|git|pr|rc|build|release|snapshot|main|master|prod(?:uction)?|stag(?:e|ing)|stg|test(?:ing)?|qa|uat|dev(?:elop(?:ment)?)?|local|blue|green|canary|old|new)$/;

/** These choose a variant of an official image, but a program in `shop:php` and `shop:nginx`. */
const serverWords: ReadonlySet<string> = new Set(['apache', 'fpm', 'php']);

const listProgramWords = (tag = ''): string[] =>
  tag
    .toLowerCase()
    .split(/[._-]/)
    .filter((word) => serverWords.has(word) || !(versionWord.test(word) || tagWords.has(word)));

/** True if two images have tags that each name a program, and not the same one. A known image is one program. */
export function tagsNameOtherPrograms(one: string, other: string): boolean {
  if (!isImageReference(one) || !isImageReference(other)) return false;

  const first = parseReference(one);
  const words = listProgramWords(first.tag);
  const otherWords = listProgramWords(parseReference(other).tag);
  if (words.length === 0 || otherWords.length === 0 || catalogueEntries.has(plainName(first.repository))) return false;

  const includes = (all: string[], some: string[]) => some.every((word) => all.includes(word));
  return !includes(words, otherWords) && !includes(otherWords, words);
}
