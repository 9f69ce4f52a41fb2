// Finds the host names that a service mentions in its variables, its command and its mounted files.

import type { ContainerSpec, Service } from '../../api';
import type { Place } from '../../formats/place';
import { inCommand, inFile, inVariable } from '../../formats/place';
import { readScrapeTargets } from '../../formats/prometheus';
import { imageFacts } from '../../simulation/daemon/images/facts';
import type { Login } from '../../stack/checks/discovery/logins';
import { loginFor } from '../../stack/checks/discovery/logins';
import type { Reference } from '../../stack/checks/discovery/references';
import { referencesIn } from '../../stack/checks/discovery/references';
import type { ServiceText } from '../../stack/checks/discovery/texts';
import type { TextFile } from './files';
import type { Variables } from './given-ports';
import { portOf, validPort } from './given-ports';
import { varnishBackends } from './varnish';

export interface Mention {
  readonly host: string;
  readonly port: number | undefined;
  readonly scheme: string | undefined;
  readonly declaredIn: Place;
  readonly login?: Login | undefined;
  /** Identifies the name's position, and stays the same if only the name is edited. It may hold a credential. */
  readonly slot: string;
  /** True if the service may never connect to this name. */
  readonly isDoubtful: boolean;
}

type HostFilter = (host: string) => boolean;

/** Matches variables that a frontend build embeds in web pages, or that hold an address for browsers or a server's own. */
const passiveKey =
  /^(?:REACT_APP|VUE_APP|VITE|GATSBY)_|listen|bind|public|redirect|advertis|front_?end|(?:^|_)(?:site|root)_?url/i;
/** Matches variables that list names without connecting to them, or whose `name:number` is an image. */
const listingKey = /no_proxy|allow|origin|cors|trusted|whitelist|virtual_?host|(?:^|_)(?:image|version|tag)s?$/i;
/** Matches further variables whose value may be a bare host name. */
const namingKey = /(?:host_?name|server_?name|service|domain|ur[il])$/i;
/** Matches the start of a shell command that only prints or edits its arguments. */
const printing = /(?:^|[;&|\n]|\s(?:do|then|else|-c)\s)\s*['"]?(?:echo|printf|sed|yq|storeconfig)\b[^;&|\n]*$|<</;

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
  const container = service.Spec.TaskTemplate.ContainerSpec ?? {};
  const { Env, Command, Args } = container;
  const variables: Variables = new Map((Env ?? []).map((pair) => pair.split(/=(.*)/s) as [string, string | undefined]));
  const environment = [...variables].map(([key, text = '']) => textOf('environment', key, text));

  const words = [...(Command ?? []), ...(Args ?? [])];
  const inWords: Reference[] = [];
  let before = '';
  for (const word of words) {
    inWords.push(...hostsIn(textOf('command', '', word, before), isKnown));
    before += `${word} `;
  }

  return [...environment.flatMap((text) => hostsInVariable(text, isKnown)), ...inWords].map((reference) => {
    const { key, place } = reference.in;
    const isPassive =
      place === 'command' ? printing.test(textBefore(reference)) : passiveKey.test(key) || runsOnlyDatabase(container);
    return {
      host: reference.host,
      port: portOf(reference, variables, before),
      scheme: reference.scheme,
      declaredIn: key ? inVariable(key) : inCommand,
      login: loginFor(reference, environment),
      slot: key || `command ${textBefore(reference).slice(-slotLength)}`,
      isDoubtful: isPassive || reference.certainty === 'likely',
    };
  });
}

/** An env file is often shared by all services, but a database ignores the variables that name other servers. */
function runsOnlyDatabase({ Image, Command, Args }: ContainerSpec): boolean {
  const { role, traits, servers = [] } = imageFacts(Image).software;
  const [first = '-'] = Args ?? [];
  // Other publishers' images may read the address of a primary server from a variable.
  const isOfficial = !Image?.replace(officialPrefix, '').includes('/');
  const isStandalone = (role === 'database' || role === 'cache') && !traits?.includes('clustered');
  return isOfficial && isStandalone && !Command?.length && (first.startsWith('-') || servers.includes(first));
}

const officialPrefix = /^(?:docker\.io\/)?(?:library\/)?/;

/** Finds the hosts in a variable. A service's address counts whatever the variable is called. */
function hostsInVariable(text: ServiceText, isKnown: HostFilter): Reference[] {
  const found = hostsIn(text, isKnown);
  if (found.length > 0 || listingKey.test(text.key)) return found;

  return hostsIn({ ...text, key: '' }, isKnown)
    .filter(({ host, certainty }) => isKnown(host) && (certainty === 'sure' || namingKey.test(text.key)))
    .map((reference) => ({ ...reference, in: text }));
}

const hostWord = /\w[\w.-]*/g;

/** Finds URLs and `name:port` in a file. Only known names count, because a file's format is unknown. */
export function mentionsInFile({ path, text }: TextFile, isKnown: HostFilter): Mention[] {
  const backends = varnishBackends({ path, text });
  if (backends.length > 0) return backends;

  const inLines = text.split(/\r?\n/).flatMap((line, index) => {
    if (!line.includes(':') || line.length > maxLineLength) return [];
    // Most lines name no known host, and a look at their words is much cheaper than reading them.
    if (!line.match(hostWord)?.some((word) => isKnown(word))) return [];

    return hostsIn(textOf('command', '', line.replace(comment, '')), isKnown)
      .filter(({ host, scheme, port }) => (scheme ?? port) !== undefined && isKnown(host))
      .filter((reference) => !beforeOtherPair.test(textBefore(reference)))
      .map((reference) => ({
        host: reference.host,
        port: portOf(reference),
        scheme: reference.scheme,
        declaredIn: inFile(path, index + 1),
        slot: `${path} ${textBefore(reference).slice(-slotLength)}`,
        isDoubtful: passiveFile.test(path) || printing.test(textBefore(reference)),
      }));
  });
  return [...inLines, ...discoveredNames({ path, text }).filter(({ host }) => isKnown(host))];
}

/** Finds the names of Prometheus's `dns_sd_configs`, whose port has a key of its own. */
function discoveredNames({ path, text }: TextFile): Mention[] {
  const names = readScrapeTargets(text).filter(({ kind }) => kind === 'dns');
  return names.map(({ host, port, offset }, index) => ({
    host,
    port: validPort(port),
    scheme: undefined,
    declaredIn: inFile(path, text.slice(0, offset).split('\n').length),
    slot: `${path} dns_sd_configs ${index}`,
    isDoubtful: passiveFile.test(path),
  }));
}

function textOf(place: ServiceText['place'], key: string, text: string, before = ''): ServiceText {
  return { place, key, text, before, path: [], offset: 0 };
}

const textBefore = ({ in: { before, text }, start }: Reference): string => before + text.slice(0, start);

function hostsIn(text: ServiceText, isKnown: HostFilter): Reference[] {
  return referencesIn(text, { isKnown, suggestName: () => undefined });
}
