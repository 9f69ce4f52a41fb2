/* Distinguishes errors that a program would also have in reality from those that the simulation may have caused. */
const placesOf = (error) => String(error?.stack).split('\n');
/**
 * Matches file errors that are certain: permissions and missing secrets. Other files may be missing only in the
 * simulation.
 */
const isOfFiles = /^(?:EACCES|EROFS|ENOENT.* '\/run\/secrets\/)/;
/**
 * Matches the error for an undefined variable. Excludes Node globals that the simulation lacks: capitalised names and
 * those listed.
 */
const isOfName = /^'(?!(?:gc|localStorage|navigator|sessionStorage|structuredClone)')([a-z]\w*)' (is not defined)$/;
const isOwn = (error) =>
  error?.isSure ||
  isOfFiles.test(error?.message) ||
  (/[ (]\//.test(placesOf(error)[0]) &&
    (isOfName.test(error.message) || !/^(?:Type|Reference|Range|Syntax|Internal)Error$/.test(error.name)));

/**
 * Returns true if an error says that a server in the swarm is unreachable. Servers outside the swarm don't count,
 * because they might be reachable in reality. `isReal` also excludes Redis errors, as real Redis clients queue their
 * commands.
 */
const isAway = (error) =>
  /\b(?:ECONNREFUSED (?:10|127|172|192)\.|(?:ENOTFOUND|EAI_AGAIN) [\w-]+$)/.test(error?.message);
const isReal = (error) =>
  !placesOf(error).some((line) => line.includes('node:redis')) && (isOwn(error) || isAway(error));

/** Formats an error with only the stack frames from the program's own files. */
const stackOf = (error) =>
  [
    `${error.name}: ${String(error.message).replace(isOfName, '$1 $2')}`,
    ...placesOf(error).filter((line) => /[ (]\//.test(line)),
  ].join('\n');

module.exports = { isOwn, isReal, stackOf };
