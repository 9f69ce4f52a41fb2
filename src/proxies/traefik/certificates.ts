import { parseTraefikKey } from '../../formats/proxies/traefik/labels';
import { millisecond } from '../../simulation/runtime';
import { hashText } from '../../simulation/runtime/hash';
import type { Process } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { certificateChainSeparator, certificatesIn, ownCertificate } from '../../simulation/unix/programs/http/http';
import { routesInFiles } from './files';
import type { Routes } from './routes';
import type { Setup } from './setup';
import { hasTraefikOption, isTraefikOptionOn } from './setup';

/** Matches host names for which no public CA issues certificates. */
const isPrivate = /\.(?:example|internal|invalid|lan|local|localhost|test)$|^[^.]*$|^[\d.]+$/;

const day = 24 * 3_600_000;

/**
 * Returns a simulated Let's Encrypt certificate for a name. It is valid for 90 days, and Traefik renews it after 60.
 */
function fetched(name: string, start: number, now: number): string {
  const from = now - ((now - start) % (60 * day)) - day / 24;
  const issuer = "/C=US/O=Let's Encrypt/CN=R12";
  return ownCertificate({ name, subject: name, issuer, isPublic: true, kind: 'RSA', from, hours: 90 * 24 });
}

/** Returns true if a router asks a certificate resolver for exactly this host name. */
function asksFor(host: string, options: Setup['options'], { routers }: Routes): boolean {
  const asking = routers.filter(({ rule, tls }) => tls && rule.includes(`\`${host}\``));
  const keys = [options, ...asking.map((one) => one.options)].flatMap((one) => [...one.keys()]);
  const names = (part: string) => keys.some((key) => key.includes(`tls.${part}`));
  return asking.length > 0 && names('certresolver') && !names('domains');
}

/**
 * Returns the certificates from Traefik's files, followed by a resolver's or the default certificate. Returns an empty
 * string if Traefik's choice is unknown: a resolver may have fetched another one, a backend may present its own, or
 * some files can't be read.
 */
export function certificatesOf(process: Process, setup: Setup, host: string, ofHttp: Routes, ofTcp: Routes): string {
  const { isKnown, isRead, options, version } = setup;
  const settings = [...options];
  const hasOwnAuthority = settings.some(([key, value]) => key.endsWith('.caserver') && !value.includes('letsencrypt'));
  const isResolved = hasTraefikOption(options, 'certificatesresolvers') && (hasOwnAuthority || !isPrivate.test(host));
  const isStaging = settings.some(([key, value]) => key.endsWith('.caserver') && value.includes('staging'));
  const hasOnlyFlags =
    version >= 200 && !isRead && hasTraefikOption(options, 'entrypoints') && !hasTraefikOption(options, 'configfile');
  const files = routesInFiles(process, options).map(({ labels }) => Object.entries(labels));
  const isUnknown =
    !(isKnown || hasOnlyFlags) ||
    (isResolved && (hasOwnAuthority || isStaging || !asksFor(host, options, ofHttp))) ||
    settings.some(([key]) => /^providers\.(?!docker|file|providersthrottle|swarm)/.test(key)) ||
    (hasTraefikOption(options, 'providers.file') &&
      (files.length === 0 || files.some((labels) => labels[0]?.[0] === 'traefik'))) ||
    ofTcp.routers.some((router) => isTraefikOptionOn(router.options, 'tls.passthrough'));
  const given = (kind: RegExp) =>
    files
      .flat()
      .flatMap(([key, value]) =>
        kind.test(parseTraefikKey(key)?.option ?? '')
          ? certificatesIn(process.fs.read(normalizePath(value, process.cwd)) ?? value)
          : [],
      );
  const from = (process.processes.get(1)?.started ?? 0) / millisecond;
  const name = `${(hashText(process.hostname) >>> 0).toString(16)}.traefik.default`;
  const made = ownCertificate({ name, subject: 'TRAEFIK DEFAULT CERT', kind: 'RSA', from, hours: 365 * 24 });
  const [usual = made] = given(/\.default\.defaultcertificate\.certfile$/i);
  const last = isResolved ? fetched(host, from, process.sim.now / millisecond) : usual;
  const all = [...given(/^tls\.certificates\.\d+\.certfile$/i), last];
  return isUnknown || all.includes('') ? '' : all.join(certificateChainSeparator);
}
