import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { attempt } from '../../../api/errors';
import type { EngineClient } from '../../../client/engine-client';
import { toBase64 } from '../../../simulation/runtime/base64';
import { certificateHead } from '../../../simulation/swarm/ca/root';
import type { HostProcess, HostProgram } from '../../../terminal/host-process';
import { isSimulated } from '../../../terminal/shell/engines';
import type { Certificate } from './certificates';
import { day, makeCertificate, readCertificate } from './certificates';
import type { Der } from './der';
import {
  bytesToBigInt,
  contextTag,
  integer,
  isSameBytes,
  octets,
  oid,
  pemOrDerBlocks,
  sequence,
  toPem,
  utf8,
} from './der';
import { makeExtensions } from './extensions';
import type { Key } from './keys';
import { curveOf, readKey } from './keys';
import { parseSubject } from './names';
import { encryptWithPassword } from './passwords';

// A simulated swarm has no cryptography: its root certificate is random text, and its nodes' certificate files are
// empty. This module generates the stand-in certificates that the shell's programs read.

const minute = 60_000;
const hour = 60 * minute;

/** Pauses the swarm's clock until `work` settles. */
type Hold = <Result>(work: Promise<Result>) => Promise<Result>;

/** A cache of the stand-in certificates. Signatures are random, so regenerating one would change its fingerprint. */
const made = new Map<string, Certificate>();

/**
 * Returns true for a certificate that a simulated swarm issued. Such a certificate is signed with a stand-in key,
 * because a swarm never reveals its root key.
 */
export const isOfSwarm = ({ bytes }: Certificate): boolean =>
  [...made.values()].some((one) => isSameBytes(one.bytes, bytes));

/** Derives a deterministic P-256 key from a seed string. */
const keyOf = (seed: string): Promise<Key> =>
  readKey(sequence(integer(1), octets(sha256(utf8(seed))), contextTag(0, oid(curveOf('P-256').number))));

interface Terms {
  readonly subject: string;
  readonly from: number;
  readonly life: number;
  readonly settings: Readonly<Record<string, string>>;
  readonly authority?: Certificate;
}

/** Returns a cached stand-in certificate. `seed` derives the subject's key, and `root` the signing key. */
async function standIn(
  seed: string,
  root: string,
  { subject, from, life, settings, authority }: Terms,
): Promise<Certificate> {
  const name = [seed, root, subject, from, life].join();
  const certificate =
    made.get(name) ??
    (await makeCertificate({
      subject: parseSubject(subject),
      publicKey: (await keyOf(seed)).publicKey,
      serial: integer(bytesToBigInt(sha256(utf8(name))) >> 97n),
      from: from - (from % minute),
      until: from - (from % minute) + life,
      authority,
      key: await keyOf(root),
      digest: 'sha256',
      extensions: (context) => makeExtensions(Object.entries(settings), { ...context, configuration: new Map() }),
    }));
  made.set(name, certificate);
  return certificate;
}

/** Returns this machine's node and its swarm, or undefined if the machine isn't in a simulated swarm. */
async function membership({ engine, env }: HostProcess) {
  // In a login, DOCKER_HOST points at that machine's own engine.
  const own: EngineClient = engine(env.DOCKER_MACHINE_NAME === env.HOSTNAME ? env.DOCKER_HOST : undefined);
  const { NodeID, ControlAvailable, RemoteManagers } = (await own.system.info()).Swarm;
  const [near] = RemoteManagers ?? [];
  const manager = ControlAvailable ? own : near && engine(`tcp://${near.Addr.replace(/:\d+$/, '')}:2375`);
  if (!NodeID || !manager || !(await isSimulated(own))) return undefined;
  const swarm = await manager.swarm.inspect();
  const [block = new Uint8Array()] = pemOrDerBlocks(utf8(swarm.TLSInfo?.TrustRoot ?? ''), /^CERTIFICATE$/);
  return { swarm, block, node: await manager.nodes.inspect(NodeID), isManager: ControlAvailable };
}

const rootOf = (block: Der, { CreatedAt }: { readonly CreatedAt: string }): Promise<Certificate> =>
  standIn(bytesToHex(block), bytesToHex(block), {
    subject: '/CN=swarm-ca',
    from: Date.parse(CreatedAt) - 5 * minute,
    life: 7_300 * day,
    settings: { keyUsage: 'critical, keyCertSign, cRLSign', basicConstraints: 'critical, CA:TRUE' },
  });

/**
 * Returns the stand-in certificate for a current or earlier root of this machine's swarm, or undefined for other bytes.
 */
export async function swarmRoot(process: HostProcess, bytes: Der, hold: Hold): Promise<Certificate | undefined> {
  const found = await membership(process).catch(() => undefined);
  return found && toBase64(bytes).startsWith(certificateHead) ? hold(rootOf(bytes, found.swarm)) : undefined;
}

export const swarmFilePath = /^\/var\/lib\/docker\/swarm\/certificates\/swarm-(node\.crt|node\.key|root-ca\.crt)$/;

/**
 * Generates the content of the engine's file for its node certificate, node key or root certificate. Returns undefined
 * for other paths.
 */
export async function swarmFile(process: HostProcess, path: string, hold: Hold): Promise<Uint8Array | undefined> {
  const name = swarmFilePath.exec(path)?.[1];
  const found = name && (await membership(process));
  if (!found) return undefined;
  const { swarm, block, node, isManager } = found;
  const authority = attempt(() => readCertificate(block)) ?? (await hold(rootOf(block, swarm)));
  if (name === 'root-ca.crt') return utf8(toPem('CERTIFICATE', authority.bytes));
  const seed = bytesToHex(block) + node.ID;
  if (name === 'node.key') {
    const { secret } = await hold(keyOf(seed));
    const isLocked = isManager && swarm.Spec.EncryptionConfig?.AutoLockManagers === true;
    const key = isLocked
      ? toPem('ENCRYPTED PRIVATE KEY', await hold(encryptWithPassword(secret, seed)))
      : toPem('PRIVATE KEY', secret);
    // A manager stores the encryption key of its Raft log in a PEM header of its own key.
    const ofRaft = isManager
      ? `raft-dek: ${toBase64(Uint8Array.of(0x12, 32, ...sha256(utf8(`${seed} ${isLocked}`))))}\n`
      : '';
    return utf8(key.replace('\n', `\nkek-version: ${isLocked ? swarm.Version.Index : 0}\n${ofRaft}\n`));
  }
  const life = (swarm.Spec.CAConfig?.NodeCertExpiry ?? 0) / 1_000_000 || 90 * day;
  const joined = Date.parse(node.CreatedAt);
  // A node renews its certificate halfway through the validity period.
  const issued = joined + Math.floor((process.clock.now() - joined) / (life / 2)) * (life / 2);
  const role = isManager ? 'swarm-manager' : 'swarm-worker';
  const settings = {
    keyUsage: 'critical, digitalSignature, keyEncipherment',
    extendedKeyUsage: 'serverAuth, clientAuth',
    basicConstraints: 'critical, CA:FALSE',
    subjectKeyIdentifier: 'hash',
    authorityKeyIdentifier: 'keyid, issuer',
    subjectAltName: `DNS:${role}, DNS:${node.ID}${isManager ? ', DNS:swarm-ca' : ''}`,
  };
  const terms = {
    subject: `/O=${swarm.ID}/OU=${role}/CN=${node.ID}`,
    from: issued - hour,
    life: life + hour,
    settings,
    authority,
  };
  return utf8(toPem('CERTIFICATE', (await hold(standIn(seed, bytesToHex(block), terms))).bytes));
}

/** A host program that prints the swarm certificate or key file named by its argument. */
export const showSwarmFile: HostProgram = async (process) => {
  const hold: Hold = (work) => process.clock.hold?.(work) ?? work;
  process.stdout.write((await swarmFile(process, process.args[0]!, hold)) ?? '');
  return 0;
};
