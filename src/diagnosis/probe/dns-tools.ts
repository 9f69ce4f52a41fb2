// The programs with which a container can look a name up, and their outputs.

import type { Tool, Tools } from './inside';

export interface RealAnswer {
  /**
   * The response code, such as `NOERROR` or `NXDOMAIN`. It is `silence` if no server answered, and `unresolved` if the
   * tool doesn't tell why it has no address.
   */
  readonly rcode: string;
  /** The records' data: addresses, or names with their final dot. */
  readonly answers: readonly string[];
  /** The tool's output. Some tools use only UDP, so a long answer may be truncated. */
  readonly text: string;
  /** The command, if it ran in the task's own container or in its network namespace. */
  readonly command?: string | undefined;
  /** True if the node's own engine knows no other node on any of the task's networks. */
  readonly hasNoPeers?: boolean | undefined;
}

const noServer = /no servers could be reached|error sending query/i;
const responseCode = /->>HEADER<<-.*\b(?:status|rcode): (\w+)/;
const answerSection = /^;; ANSWER SECTION:\n((?:[^;\n].*\n?)*)/m;
const recordData = /^\S+\s+\d+\s+IN\s+\w+\s+(.+)$/gm;

/** Reads the output of dig or drill. */
function readDig(text: string): RealAnswer | undefined {
  const rcode = responseCode.exec(text)?.[1];
  if (!rcode) return noServer.test(text) ? { rcode: 'silence', answers: [], text } : undefined;

  const records = answerSection.exec(text)?.[1]?.matchAll(recordData) ?? [];
  return { rcode, answers: [...records].map(([, data = '']) => data.trim()), text };
}

/** An old BusyBox numbers its addresses, and takes an option for a name. */
const oldBusyBox = /^Address \d+:|can't resolve '-/m;
const nslookupRecord =
  /^Name:.*\nAddress: *(\S+)|\t(?:name|canonical name|nameserver|mail exchanger|service) = (.+?)\.?$|\t(?:text|origin) = (.+)/gm;

export function readNslookup(text: string): RealAnswer | undefined {
  if (noServer.test(text)) return { rcode: 'silence', answers: [], text };
  if (!/^Server:/m.test(text) || oldBusyBox.test(text)) return undefined;

  const answers = [...text.matchAll(nslookupRecord)].map(([, address, name, other]) => address ?? other ?? `${name}.`);
  return { rcode: /server can't find .*: (\w+)/.exec(text)?.[1] ?? 'NOERROR', answers, text };
}

const streamAddress = /^([\d.]+)\s+STREAM/gm;
const keyNotFound = 2;

function readGetent(text: string, status: number): RealAnswer | undefined {
  if (status === keyNotFound && text === '') return { rcode: 'unresolved', answers: [], text };

  const answers = [...new Set([...text.matchAll(streamAddress)].map(([, address = '']) => address))];
  return answers.length > 0 ? { rcode: 'NOERROR', answers, text } : undefined;
}

function toolOf(command: readonly string[], read: Tool<RealAnswer>['read']): Tool<RealAnswer> {
  return {
    command,
    read(text, status) {
      const answer = read(text, status);
      return answer && { ...answer, command: command.join(' ') };
    },
  };
}

/** `name` ends with a dot, so that no tool adds a search domain. */
export function dnsToolsFor(name: string, type: string): Tools<RealAnswer> {
  const nslookup = toolOf(['nslookup', `-type=${type.toLowerCase()}`, name], readNslookup);
  const inside = [
    toolOf(['dig', '+time=5', '+tries=2', name, type], readDig),
    nslookup,
    toolOf(['drill', name, type], readDig),
    ...(type === 'A' ? [toolOf(['getent', 'ahostsv4', name], readGetent)] : []),
  ];
  return { inside, beside: nslookup };
}
