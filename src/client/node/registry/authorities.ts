// The certificate authorities that Docker trusts when it talks to a registry.
import fs from 'node:fs/promises';
import path from 'node:path';
import tls from 'node:tls';
import { dockerFolder } from '../docker-contexts';
import type { Variables } from './proxy';

/** The places where Go looks on Linux. */
const systemBundles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/tls/cacert.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
];
const systemFolders = ['/etc/ssl/certs', '/etc/pki/tls/certs'];

const certificate = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

export class Authorities {
  #ofSystem: Promise<string[]> | undefined;

  constructor(private readonly env: Variables) {}

  /** Returns the system's authorities, and those that Docker's `certs.d` folders add for the hosts. */
  async trustedFor(hosts: readonly string[]): Promise<string[]> {
    this.#ofSystem ??= readSystemAuthorities(this.env);

    const names = hosts.map((host) => (process.platform === 'win32' ? host.replace(':', '') : host));
    const settings = [dockerFolder({ env: this.env }), '/etc/docker'];
    const files = await listFiles(settings.flatMap((top) => names.map((name) => path.join(top, 'certs.d', name))));
    const added = await readCertificates(files.filter((file) => file.endsWith('.crt')));
    return [...(await this.#ofSystem), ...added];
  }
}

async function readSystemAuthorities(env: Variables): Promise<string[]> {
  const bundles = env.SSL_CERT_FILE ? [env.SSL_CERT_FILE] : systemBundles;
  const folders = env.SSL_CERT_DIR ? env.SSL_CERT_DIR.split(path.delimiter) : systemFolders;
  const ofNode = env.NODE_EXTRA_CA_CERTS ? [env.NODE_EXTRA_CA_CERTS] : [];

  const inFiles = await readCertificates([...bundles, ...(await listFiles(folders)), ...ofNode]);
  return [...new Set([...tls.rootCertificates, ...tls.getCACertificates('system'), ...inFiles])];
}

async function listFiles(folders: readonly string[]): Promise<string[]> {
  const list = async (folder: string) =>
    (await fs.readdir(folder).catch(() => [])).map((name) => path.join(folder, name));
  return (await Promise.all(folders.map(list))).flat();
}

async function readCertificates(files: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (const file of files) {
    const text = await fs.readFile(file, 'utf8').catch(() => '');
    found.push(...(text.match(certificate) ?? []));
  }
  return found;
}
