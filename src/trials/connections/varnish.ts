// Finds the backends in Varnish's settings. Their hosts count even if no service has that name.
import { inFile } from '../../formats/place';
import type { TextFile } from './files';
import { validPort } from './given-ports';
import type { Mention } from './mentions';

const settingsFile = /\.vcl$/;
/** Matches a string, which it captures, or a comment. */
const stringOrComment = /("[^"\n]*")|#.*|\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g;
/** Matches a backend, which may have a probe in braces, and captures its name. */
const backendBlock = /\bbackend\s+([\w-]+)\s*\{(?:[^{}]|\{[^{}]*\})*\}/g;
const hostField = /\.host\s*=\s*"([a-z\d][\w.-]*)(?::(\d+))?"/i;
const portField = /\.port\s*=\s*"([^"]*)"/;
const defaultPort = '80';

export function varnishBackends({ path, text }: TextFile): Mention[] {
  if (!settingsFile.test(path)) return [];

  const code = text.replace(stringOrComment, (whole, quoted) => quoted ?? whole.replace(/[^\n]/g, ' '));
  const found: Mention[] = [];
  let line = 1;
  let counted = 0;

  for (const { 0: block, 1: name, index } of code.matchAll(backendBlock)) {
    const field = hostField.exec(block);
    const [, host, port = portField.exec(block)?.[1] ?? defaultPort] = field ?? [];
    if (!field || !host) continue;

    line += code.slice(counted, index + field.index).split('\n').length - 1;
    counted = index + field.index;
    found.push({
      host,
      port: validPort(port === 'http' ? defaultPort : port),
      scheme: 'http',
      declaredIn: inFile(path, line),
      slot: `${path} ${name}`,
      isDoubtful: false,
    });
  }

  return found;
}
