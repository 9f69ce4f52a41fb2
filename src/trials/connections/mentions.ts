// Finds the host names that a service mentions in its variables, its command and its mounted files.

import type { Service } from '../../api';
import type { Place } from '../../formats/place';
import { inCommand, inFile, inVariable } from '../../formats/place';
import type { Reference } from '../../stack/checks/discovery/references';
import { referencesIn } from '../../stack/checks/discovery/references';
import type { ServiceText } from '../../stack/checks/discovery/texts';
import type { TextFile } from './files';

export interface Mention {
  readonly host: string;
  readonly port: number | undefined;
  readonly scheme: string | undefined;
  readonly declaredIn: Place;
  /** Identifies the name's position, and stays the same if only the name is edited. It may hold a credential. */
  readonly slot: string;
  /** True if the service may never connect to this name. */
  readonly isDoubtful: boolean;
}

type HostFilter = (host: string) => boolean;
type Variables = ReadonlyMap<string, string | undefined>;

const schemePorts = new Map([
  ['http', 80],
  ['https', 443],
  ['ws', 80],
  ['wss', 443],
  ['amqp', 5672],
  ['mongodb', 27_017],
  ['mysql', 3306],
  ['redis', 6379],
  ['postgres', 5432],
  ['postgresql', 5432],
]);

/** Matches variables that a frontend build embeds in web pages, or that hold a server's own address. */
const passiveKey = /^(?:REACT_APP|VUE_APP|VITE|GATSBY)_|listen|bind/i;
const databases = /^(?:docker\.io\/)?(?:library\/)?(?:mariadb|memcached|mongo|mysql|postgres|redis)(?:[:@]|$)/;
const serverArgument = /^(?:-|$|postgres$|\w+d$|redis-server$)/;
/** Matches the start of a shell command that only prints or edits its arguments. */
const printing = /(?:^|[;&|\n]|\s(?:do|then|else|-c)\s)\s*['"]?(?:echo|printf|sed|yq|storeconfig)\b[^;&|\n]*$|<</;
const hostSuffix = /(?:host(?:name)?|addr(?:ess)?|server|ur[il])$/i;

/** Matches pages, documents, data and source code, whose addresses may be examples, defaults or meant for others. */
const passiveFile =
  /\.(?:html?|md|rst|csv|sql|log|example|sample|dist|bak|[cm]?[jt]sx?|py|rb|go|java)$|(?:compose|stack)[^/]*\.ya?ml$/i;
const comment = /^\s*(?:[#;]|\/\/|\/?\*|-- |<!--).*|\s(?:#|\/\/)\s.*/;
/** Matches the text before a `name:number` that is an image, an owner, or a label in a query. */
const beforeOtherPair = /\b(?:image|from|chown|user|instance)["']?[\s:=~]+["'\\]*$/i;
/** Longer lines are generated code or data. */
const maxLineLength = 10_000;
/** The number of characters before a name that identify its position in a command or a file. */
const slotLength = 24;

export function mentionsInSpec(service: Service, isKnown: HostFilter): Mention[] {
  const { Image = '', Env, Command, Args } = service.Spec.TaskTemplate.ContainerSpec ?? {};
  const variables = new Map((Env ?? []).map((pair) => pair.split(/=(.*)/s) as [string, string | undefined]));

  const texts = [...variables].map(([key, text = '']) => textOf('environment', key, text));
  let before = '';
  for (const word of [...(Command ?? []), ...(Args ?? [])]) {
    texts.push(textOf('command', '', word, before));
    before += `${word} `;
  }

  // An env file is often shared by all services, but a database ignores the variables that name other servers.
  const isDatabase = databases.test(Image) && !Command?.length && serverArgument.test(Args?.[0] ?? '');

  return texts
    .flatMap((text) => hostsIn(text, isKnown))
    .map((reference) => {
      const { key, place } = reference.in;
      const isPassive = place === 'command' ? printing.test(textBefore(reference)) : isDatabase || passiveKey.test(key);
      return {
        host: reference.host,
        port: portOf(reference, variables),
        scheme: reference.scheme,
        declaredIn: key ? inVariable(key) : inCommand,
        slot: key || `command ${textBefore(reference).slice(-slotLength)}`,
        isDoubtful: isPassive || reference.certainty === 'likely',
      };
    });
}

/** Finds URLs and `name:port` in a file. Only known names count, because a file's format is unknown. */
export function mentionsInFile({ path, text }: TextFile, isKnown: HostFilter): Mention[] {
  return text.split(/\r?\n/).flatMap((line, index) => {
    if (!line.includes(':') || line.length > maxLineLength) return [];

    return hostsIn(textOf('command', '', line.replace(comment, '')), isKnown)
      .filter(({ host, scheme, port }) => (scheme ?? port) !== undefined && isKnown(host))
      .filter((reference) => !beforeOtherPair.test(textBefore(reference)))
      .map((reference) => ({
        host: reference.host,
        port: portOf(reference, new Map()),
        scheme: reference.scheme,
        declaredIn: inFile(path, index + 1),
        slot: `${path} ${textBefore(reference).slice(-slotLength)}`,
        isDoubtful: passiveFile.test(path) || printing.test(textBefore(reference)),
      }));
  });
}

function textOf(place: ServiceText['place'], key: string, text: string, before = ''): ServiceText {
  return { place, key, text, before, path: [], offset: 0 };
}

const textBefore = ({ in: { before, text }, start }: Reference): string => before + text.slice(0, start);

function hostsIn(text: ServiceText, isKnown: HostFilter): Reference[] {
  return referencesIn(text, { isKnown, suggestName: () => undefined });
}

/** Returns the port of a name. A whole URL keeps its own, and a bare name takes that of `DB_PORT` for `DB_HOST`. */
function portOf({ in: { key, text }, host, port, scheme }: Reference, variables: Variables): number | undefined {
  if (scheme === 'udp') return undefined;
  if (port !== undefined) return validPort(port);

  const sibling = key.replace(hostSuffix, (word) => (word === word.toLowerCase() ? 'port' : 'PORT'));
  // Ignore a variable named just PORT, which holds the service's own port.
  const hasSibling = sibling !== key && sibling.length > 'port'.length;
  const given = hasSibling ? validPort(Number(variables.get(sibling))) : undefined;
  if (scheme === undefined) return given;

  // `ES_HOST=http://es` isn't a whole URL: its program appends `ES_PORT`.
  const isHostOnly = /host(?:name)?$/i.test(key) && text.endsWith(host);
  return (isHostOnly && given) || schemePorts.get(scheme);
}

const validPort = (port: number) => (Number.isInteger(port) && port > 0 && port < 65_536 ? port : undefined);
