import type { EngineTls } from '../host-process';
import type { Cli } from './cli';
import { readCertificates, readContext } from './context/store';
import { inFolder } from './paths';

const names = ['ca', 'cert', 'key'] as const;

/**
 * Reads the TLS certificates for an engine given by address, from `--tlscacert` and related flags or from the
 * DOCKER_CERT_PATH folder. Throws with Docker's error message if a required file is missing.
 */
export async function tlsFromFlags(cli: Cli): Promise<EngineTls | undefined> {
  const { globals } = cli;
  const { env } = cli.process;
  const asked = globals.anyChanged('tls', 'tlsverify') && (globals.is('tls') || globals.changed('tlsverify'));
  if (!asked && !env.DOCKER_TLS && !env.DOCKER_TLS_VERIFY) return undefined;
  const folder = env.DOCKER_CERT_PATH || cli.configFolder;
  const found: Partial<Record<(typeof names)[number], string>> = {};
  for (const name of names) {
    const flag = name === 'ca' ? 'tlscacert' : `tls${name}`;
    const path = globals.text(flag).replace(/^(["'])(.*)\1$/, '$2') || inFolder(folder, `${name}.pem`);
    const needed = globals.changed(flag) || name === 'ca';
    try {
      found[name] = await cli.readText(path);
    } catch (error) {
      if (needed) throw new Error(`unable to resolve docker endpoint: ${(error as Error).message}`);
    }
  }
  const verify = globals.changed('tlsverify') ? globals.is('tlsverify') : Boolean(env.DOCKER_TLS_VERIFY);
  return { ...found, ...(!verify && { skipVerify: true }) };
}

/** Returns the TLS certificates and options stored in a context, or undefined if it has none. */
export async function contextTls(cli: Cli, name: string): Promise<EngineTls | undefined> {
  const files = await readCertificates(cli, name);
  const skipVerify = (await readContext(cli, name)).Endpoints?.docker?.SkipTLSVerify === true;
  if (files.size === 0 && !skipVerify) return undefined;
  const found = names.flatMap((one) => {
    const data = files.get(`${one}.pem`);
    return data ? [[one, new TextDecoder().decode(data)] as const] : [];
  });
  return { ...Object.fromEntries(found), ...(skipVerify && { skipVerify }) };
}
