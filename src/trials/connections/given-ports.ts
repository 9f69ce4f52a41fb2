// Finds the port that a client's settings give for a host name.
import type { Reference } from '../../stack/checks/discovery/references';
import { findPortVariable } from '../../stack/checks/discovery/wanted-server';
import { findSchemePort } from './protocols';

export type Variables = ReadonlyMap<string, string | undefined>;

/** Matches the end of the text before a host in a connection string, as in `Server=db;Port=5433`. */
const hostField = /\b(?:server|host|data source)\s*=\s*(?:tcp:)?$/i;
const portField = /(?<![\w-])port\s*=\s*(\d+)/i;
/** SQL Server has a comma before the port. */
const portAfterHost = /^[,:](\d+)(?=[;\s]|$)/;
const hostFlag = /(?:^|\s)(?:-h|--host)[ =]["']?$/;
const portFlag = /(?:^|\s)(?:-[pP] |--port[ =])["']?(\d+)(?!\w)/;
const commandEnd = /[;&|\n]/;
const hostOnlyKey = /host(?:name)?$/i;

/** Returns the port of a name. `commandLine` is the whole command, if the name may be in it. */
export function portOf(reference: Reference, variables: Variables = new Map(), commandLine = ''): number | undefined {
  const { in: text, host, port, scheme } = reference;
  if (scheme === 'udp') return undefined;
  if (port !== undefined) return validPort(port);
  if (scheme === undefined) return portInText(reference, commandLine) ?? siblingPort(text.key, variables);

  // A whole URL keeps its scheme's port. `ES_HOST=http://es` isn't whole: its program appends `ES_PORT`.
  const isHostOnly = hostOnlyKey.test(text.key) && text.text.endsWith(host);
  return (isHostOnly && siblingPort(text.key, variables)) || findSchemePort(scheme);
}

/** Returns the port in another field of the same connection string, or in another flag of the same command. */
function portInText({ in: { text, before }, host, start }: Reference, commandLine: string): number | undefined {
  const leading = before + text.slice(0, start);
  if (hostFlag.test(leading)) {
    const command = [leading.split(commandEnd).at(-1), commandLine.slice(leading.length).split(commandEnd)[0]];
    return validPort(portFlag.exec(command.join(''))?.[1]);
  }

  if (!hostField.test(leading)) return undefined;
  return validPort((portAfterHost.exec(text.slice(start + host.length)) ?? portField.exec(text))?.[1]);
}

const siblingPort = (key: string, variables: Variables): number | undefined =>
  validPort(variables.get(findPortVariable(key, [...variables.keys()]) ?? ''));

export function validPort(given: string | number | undefined): number | undefined {
  const port = Number(given);
  return Number.isInteger(port) && port > 0 && port < 65_536 ? port : undefined;
}
