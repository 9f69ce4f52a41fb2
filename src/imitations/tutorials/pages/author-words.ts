// The words that a page has for its author's objects: IDs, made-up names and placeholders.
import { placeholder } from './placeholders';

export const swarmID = /^(?=.*\d.*[a-z])[0-9a-z]{12}(?:[0-9a-z]{13})?$/;
/** The first letters of a node's ID. Names have their digits at the end. */
export const startOfID = /^(?=.*\d[a-z])(?!.*(?:node|host|work|manag|master))[0-9a-z]{5,11}$/;
/** Fewer letters of such an ID. */
export const fewOfID = /^(?=\d|.*\d[a-z])[0-9a-z]{3,4}$/;
/** An ID without digits may be a word, which is a name then. */
export const containerID = /^(?!(?:beef|cafe|dead|deadbeef|facade|face|feed)$)[0-9a-f]{4,64}$/;
/** The first letters of an ID, which look like a name unless the page has shown IDs of containers. */
export const shortID = /^(?!db\d)[0-9a-f]{3}$/;
/** A name that the engine makes up: `gentle_hopper`. */
export const madeUp = /^[a-z]+_[a-z]+$/;
/** A task's container, whose name begins with its service's. */
export const ofTask = /^(\w+)\.\w+\.[0-9a-z]{25}$/;
/** A placeholder without brackets: `NODE_ID`, `your-container-name`, `worker1-hostname` and `nombre_nodo`. */
const spelledOut =
  /^(?:(?:insert|put|some|update|your)[_-]?)?(?:(?:manager|worker)[_-](?=node))?(?:config|container|manager|network|node|secret|service|stack|svc|task|worker)\d?[_-]?(?:hostname|id\d?|name)(?:[_-]here)?$|^(?:id|name|nom|nombre|nome)[_-](?:d[eou]l?[_-])?(?:conte[in][a-z]+|no[de][a-z]*|servic[a-z]+)$|^(?:conte[in][a-z]+|nodo|servic[a-z]+)[_-](?:id|nombre|nome)$|^(?:id|name)[_-]of[_-][\w-]+$|^x{3,}$/i;
/** Docker's names have no letters outside of ASCII, so a word with one is a placeholder. A long dash begins a mistyped option. */
const isForeign = /^(?![\u2010-\u2015])[\w-]*[\u00c0-\uffff]/;
/** The operands of Docker's help. */
export const ofHelp = /^(?:CONTAINER|HOSTNAME|ID|NAME|NODE|SERVICE)$/;
export const isPlaceholder = (word: string): boolean =>
  placeholder.exec(word)?.[0] === word ||
  word.split(/[/|]/).every((part) => spelledOut.test(part) || ofHelp.test(part) || isForeign.test(part));
