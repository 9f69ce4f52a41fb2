// Patterns for the IDs, generated names and placeholders that a tutorial uses for its author's objects.
import { placeholder } from './placeholders';

export const swarmID = /^(?=.*\d.*[a-z])[0-9a-z]{12}(?:[0-9a-z]{13})?$/;
/** Matches a prefix of a node ID. Unlike an ID, a name has digits only at its end. */
export const startOfID = /^(?=.*\d[a-z])(?!.*(?:node|host|work|manag|master))[0-9a-z]{5,11}$/;
/** Matches an ID prefix of only three or four characters. */
export const shortIDPrefix = /^(?=\d|.*\d[a-z])[0-9a-z]{3,4}$/;
/** Matches a container ID or its prefix, but not words such as `cafe`, which are treated as names. */
export const containerID = /^(?!(?:beef|cafe|dead|deadbeef|facade|face|feed)$)[0-9a-f]{4,64}$/;
/** Matches a three-character container ID, which is treated as a name unless the tutorial has shown container IDs. */
export const shortID = /^(?!db\d)[0-9a-f]{3}$/;
/** Matches a name that the engine generates, such as `gentle_hopper`. */
export const generatedNamePattern = /^[a-z]+_[a-z]+$/;
/** Matches the name of a task's container, and captures the service name. */
export const taskContainerPattern = /^(\w+)\.\w+\.[0-9a-z]{25}$/;
/** Matches a placeholder without brackets: `NODE_ID`, `your-container-name`, `worker1-hostname` or `nombre_nodo`. */
const spelledOut =
  /^(?:(?:insert|put|some|update|your)[_-]?)?(?:(?:manager|worker)[_-](?=node))?(?:config|container|manager|network|node|secret|service|stack|svc|task|worker)\d?[_-]?(?:hostname|id\d?|name)(?:[_-]here)?$|^(?:id|name|nom|nombre|nome)[_-](?:d[eou]l?[_-])?(?:conte[in][a-z]+|no[de][a-z]*|servic[a-z]+)$|^(?:conte[in][a-z]+|nodo|servic[a-z]+)[_-](?:id|nombre|nome)$|^(?:id|name)[_-]of[_-][\w-]+$|^x{3,}$/i;
/**
 * Docker names are ASCII, so a word with any other letter is a placeholder. A leading long dash is a mistyped option
 * instead.
 */
const isForeign = /^(?![\u2010-\u2015])[\w-]*[\u00c0-\uffff]/;
/** Matches operand names copied from Docker's help, such as `SERVICE`. */
export const helpOperand = /^(?:CONTAINER|HOSTNAME|ID|NAME|NODE|SERVICE)$/;
export const isPlaceholder = (word: string): boolean =>
  placeholder.exec(word)?.[0] === word ||
  word.split(/[/|]/).every((part) => spelledOut.test(part) || helpOperand.test(part) || isForeign.test(part));
