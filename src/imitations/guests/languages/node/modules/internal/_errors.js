/* Tells the errors that a program has elsewhere, too, from those that it may have in the simulation alone. */
const placesOf = (error) => String(error?.stack).split('\n');
/** The simulation knows a container's secrets, and who may write where. Other files may be missing here alone. */
const isOfFiles = /^(?:EACCES|EROFS|ENOENT.* '\/run\/secrets\/)/;
/** A variable that isn't defined. Node's own names that are missing here begin with a capital, or are among these. */
const isOfName = /^'(?!(?:gc|localStorage|navigator|sessionStorage|structuredClone)')([a-z]\w*)' (is not defined)$/;
const isOwn = (error) =>
  error?.isSure ||
  isOfFiles.test(error?.message) ||
  (/[ (]\//.test(placesOf(error)[0]) &&
    (isOfName.test(error.message) || !/^(?:Type|Reference|Range|Syntax|Internal)Error$/.test(error.name)));

/** A server of the swarm doesn't answer. One outside may answer in the real world, and real clients of Redis keep their commands. */
const isAway = (error) =>
  /\b(?:ECONNREFUSED (?:10|127|172|192)\.|(?:ENOTFOUND|EAI_AGAIN) [\w-]+$)/.test(error?.message);
const isReal = (error) =>
  !placesOf(error).some((line) => line.includes('node:redis')) && (isOwn(error) || isAway(error));

/** An error with its places in the program's own files. */
const stackOf = (error) =>
  [
    `${error.name}: ${String(error.message).replace(isOfName, '$1 $2')}`,
    ...placesOf(error).filter((line) => /[ (]\//.test(line)),
  ].join('\n');

module.exports = { isOwn, isReal, stackOf };
