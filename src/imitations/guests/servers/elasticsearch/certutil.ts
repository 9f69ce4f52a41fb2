// Imitates `elasticsearch-certutil ca` and `cert`. The zip archives are real; keys and certificates are the
// placeholders that the simulated `openssl` writes.
import { parseDocument } from 'yaml';
import { bytesOf } from '../../../../formats/octets';
import type { ImageDefinition } from '../../../../simulation/daemon/images/definition';
import type { Process, Program } from '../../../../simulation/unix';
import { toolName } from '../../../../simulation/unix';
import { markStandIn } from '../../../../simulation/unix/built-program';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import { unzip, zipped } from '../../../../simulation/unix/programs/archives/zip';
import { pemStandIn } from '../../../../simulation/unix/programs/openssl';
import { writeFile } from '../../../../simulation/unix/programs/text/tee';

/** The tool resolves relative paths against this directory, not the working directory. */
const home = '/usr/share/elasticsearch';

/** Returns the file name for each instance in the YAML list that `--in` names. */
function instancesIn(text: string): readonly string[] {
  const document = parseDocument(text);
  const { instances } = Object(document.errors.length > 0 ? {} : document.contents?.toJSON());
  return Array.isArray(instances) ? instances.map((one) => String(one?.filename ?? one?.name)) : [];
}

function certutil(process: Process): number {
  const { argv, fs, stderr } = process;
  // An option may have one dash or two.
  const words = argv.flatMap((word) => /^-?(-[\w-]+)(?:=(.*))?$/.exec(word)?.slice(1) ?? word).filter(Boolean);
  const has = (option: string) => words.includes(`-${option}`);
  const value = (option: string) => (has(option) ? words[words.indexOf(`-${option}`) + 1] : undefined);
  const path = (option: string, usual = '') => normalizePath(value(option) ?? usual, home);
  const missing = ['in', 'ca', 'ca-cert', 'ca-key'].find((one) => has(one) && fs.read(path(one)) === undefined);
  if (missing) {
    stderr(`java.nio.file.NoSuchFileException: ${path(missing)}\n`);
    return 1;
  }
  const isAuthority = argv[1] === 'ca';
  const isZip = ['pem', 'in', 'multiple', 'keep-ca-key'].some(has);
  const usual = isAuthority ? 'elastic-stack-ca' : isZip ? 'certificate-bundle' : 'elastic-certificates';
  const out = path('out', `${usual}.${isZip ? 'zip' : 'p12'}`);
  if (fs.exists(out)) {
    stderr(`\nERROR: Output file '${out}' already exists\n`);
    return 74;
  }
  const entries: Record<string, Uint8Array> = {};
  const add = (name: string, hasKey = true) => {
    const pem = (kind: string) => bytesOf(pemStandIn(process, kind, Object.keys(entries).length));
    entries[`${name}/`] = new Uint8Array();
    if (has('pem')) entries[`${name}/${name}.crt`] = pem('CERTIFICATE');
    if (hasKey)
      entries[`${name}/${name}.${has('pem') ? 'key' : 'p12'}`] = pem(has('pem') ? 'RSA PRIVATE KEY' : 'PKCS12');
  };
  // Before version 8, `cert` creates a certificate authority if none is given.
  const keepsKey = isAuthority || has('keep-ca-key');
  if (keepsKey || (has('pem') && !['ca', 'ca-cert', 'self-signed'].some(has))) add('ca', keepsKey);
  const names = has('in') ? instancesIn(fs.read(path('in'))!) : [value('name') ?? 'instance'];
  if (!isAuthority) for (const name of names) add(name);
  markStandIn(process);
  if (!writeFile(process, out, isZip ? zipped(entries) : pemStandIn(process, 'PKCS12'))) return 1;
  if (!isAuthority && !has('silent') && !has('s')) process.stdout(`\nCertificates written to ${out}\n`);
  return 0;
}

/**
 * Returns the program for `elasticsearch-certutil`, or for `unzip` in an image with that tool. Returns undefined for
 * other commands.
 */
export function certificateTool(
  { tools }: ImageDefinition,
  [name = '', command, ...words]: readonly string[],
): Program | undefined {
  if (!tools?.includes('elasticsearch-certutil')) return undefined;
  if (toolName(name) === 'unzip') return unzip;
  if (words.some((word) => /^--?h(?:elp)?$/.test(word))) return undefined;
  return toolName(name) === 'elasticsearch-certutil' && (command === 'ca' || command === 'cert') ? certutil : undefined;
}
