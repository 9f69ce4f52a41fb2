import type { Process, Program } from '../../../simulation/unix';
import { httpRequest } from '../../../simulation/unix';
import { derive } from '../../../simulation/unix/derive';
import { askHttp } from '../../../simulation/unix/outside';
import { resolveHostAddresses } from '../../../simulation/unix/programs/dns/dns-client';
import { tlsHello } from '../../../simulation/unix/programs/http/http';
import { awaitConnectFailure, errorNumbers } from '../../../simulation/unix/programs/network/connection';
import type { Run } from '../../../simulation/unix/run-command';
import { finish } from '../../../simulation/unix/run-command';
import type { Certificate } from './certificates';
import { signatureOf } from './certificates';
import { toPem, utf8 } from './der';
import { nameText } from './names';
import { dateText, keyName, keySize } from './text';
import { isPublic, shownChain } from './trust';
import { certificatesFromOptions, chainOf, problems, problemsOf } from './verify';
import type { Command, Work } from './work';

/** Fetches a server's certificates for `openssl s_client` and passes them to the host `program`, which prints them. */
export function* handshake(process: Process, program: Program): Run {
  const [name = '', command = '', ...words] = process.argv;
  const value = (option: string) => (words.includes(option) ? words[words.indexOf(option) + 1] : undefined);
  const place = value('-connect') ?? words.find((word) => /:\d+$/.test(word)) ?? 'localhost:4433';
  const [, host = '', port = '443'] = /^(.*?)(?::(\d+))?$/s.exec(place)!;
  const failed = (text: string): number => {
    process.stderr(`${text}\n`);
    return 1;
  };
  const [address] = yield* resolveHostAddresses(process, host);
  if (address === undefined) return failed(`openssl: s_client: the simulation has no address for ${host}`);
  const hello = httpRequest('/', { method: tlsHello, headers: { host: value('-servername') ?? host }, isProbe: true });
  const outcome = yield* askHttp(process, address, Number(port), hello);
  if (outcome.kind !== 'answer')
    return failed(`connect:errno=${errorNumbers[yield* awaitConnectFailure(process, outcome)]}`);
  const shown = shownChain(outcome.body, hello.headers.host!);
  if (!shown.includes('-----BEGIN CERTIFICATE-----'))
    return failed(
      `openssl: s_client: the simulation knows no certificate at ${place}: only nginx, Traefik, Caddy and the registry show theirs`,
    );
  return yield* finish(program, derive(process, { argv: [name, command, '-shown', shown, ...words] }));
}

function entryText(one: Certificate, depth: number): string {
  const [kind, digest = '', , name] = signatureOf(one) ?? [];
  return (
    `${String(depth).padStart(2)} s:${nameText(one.subject)}\n   i:${nameText(one.issuer)}\n` +
    `   a:PKEY: ${keyName(one.publicKey)}, ${keySize(one.publicKey)} (bit); sigalg: ${kind === 'RSA' ? `RSA-${digest.toUpperCase()}` : name}\n` +
    `   v:NotBefore: ${dateText(one.from)}; NotAfter: ${dateText(one.until)}\n`
  );
}

/**
 * Prints a server's certificates and whether they are trusted. There is no TLS session, so the session's lines are left
 * out.
 */
async function run(work: Work): Promise<void> {
  const { options, process } = work;
  const shown = await work.list(undefined, "server's certificates", utf8(options.value('shown') ?? ''));
  const trusted = await certificatesFromOptions(work, 'CAfile');
  const chain = chainOf(shown[0]!, trusted, shown.slice(1));
  const about = (depth: number) => `depth=${depth} ${nameText(chain[depth]!.subject)}\n`;
  let last: keyof typeof problems | undefined;
  for await (const [number, depth] of problemsOf(work, chain, trusted)) {
    // Trust any public authority, as the simulated `curl` does, because the machine has no CA bundle.
    if (number === 20 && isPublic(shown[0]!)) continue;
    for (last of number === 20 && chain.length === 1 ? ([20, 21] as const) : [number])
      work.say(`${about(depth)}verify error:num=${last}:${problems[last]}\nverify return:1\n`);
  }
  for (const depth of [...chain.keys()].reverse()) work.say(`${about(depth)}verify return:1\n`);
  const pem = ({ bytes }: Certificate, isShown: boolean) => (isShown ? toPem('CERTIFICATE', bytes) : '');
  const [leaf, isAll] = [shown[0]!, options.has('showcerts')];
  process.stdout.write(
    `CONNECTED(00000003)\n---\nCertificate chain\n${shown.map((one, depth) => entryText(one, depth) + pem(one, isAll)).join('')}` +
      `---\nServer certificate\n${pem(leaf, !isAll)}subject=${nameText(leaf.subject)}\nissuer=${nameText(leaf.issuer)}\n---\n` +
      `Verification${last ? ` error: ${problems[last]}` : ': OK'}\n---\nServer public key is ${keySize(leaf.publicKey)} bit\n` +
      `Verify return code: ${last ?? 0} (${last ? problems[last] : 'ok'})\n---\n`,
  );
  work.say('DONE\n');
}

export const sClient: Command = ['shown= connect= servername= showcerts CAfile= verify_hostname= verify_ip= .', run];
