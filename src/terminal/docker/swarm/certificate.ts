import type { Node, Swarm } from '../../../api';
import { incremented } from '../../../api/exact-integers';
import { sha256 } from '../../../simulation/swarm/ca/sha256';
import type { Api } from '../api';
import type { Cli, Handler } from '../cli';
import { CliError } from '../errors';
import type { ProgressMessage } from '../messages';
import { ProgressDisplay } from '../messages';
import { changedAuthority } from './cluster-spec';

/** The interval at which nodes are polled during a root certificate rotation, in milliseconds. */
const pause = 200;

/**
 * Implements `docker swarm ca`: prints the root certificate, or rotates it and waits until all nodes have the new one.
 */
export const certificate: Handler = async ({ cli, flags }) => {
  const api = await cli.api();
  const swarm = await api.get<Swarm>('/swarm');
  const authorities = flags.all('external-ca').length;
  if (!flags.is('rotate')) {
    const given = ['ca-cert', 'ca-key', 'cert-expiry', 'external-ca'].find((name) => flags.changed(name));
    if (given) throw new CliError(`\`--${given}\` flag requires the \`--rotate\` flag to update the CA`);
    printRoot(cli, swarm);
    return 0;
  }
  if (authorities > 0 && !flags.changed('ca-cert')) {
    const why = "requires the `--ca-cert` flag to specify the external CA's cert";
    const other = 'to add an external CA with the current root CA certificate, use the `update` command instead';
    throw new CliError(`rotating to an external CA ${why} - ${other}`);
  }
  if (flags.changed('ca-cert') && authorities === 0 && !flags.changed('ca-key')) {
    throw new CliError(
      'the --ca-cert flag requires that a --ca-key flag and/or --external-ca flag be provided as well',
    );
  }
  const [cert, key] = [flags.text('ca-cert'), flags.text('ca-key')];
  const { CAConfig = {} } = changedAuthority(flags, swarm.Spec, cert);
  const turns = cert === '' && key === '' ? { ForceRotate: incremented(swarm.Spec.CAConfig?.ForceRotate) } : {};
  const spec = { ...swarm.Spec, CAConfig: { ...CAConfig, SigningCACert: cert, SigningCAKey: key, ...turns } };
  await api.post('/swarm/update', { query: { version: swarm.Version.Index }, body: spec });
  cli.process.guesses?.endTokens(cli, swarm);
  if (flags.is('detach')) return 0;
  await follow(cli, api, flags.is('quiet'));
  if (!flags.is('quiet')) printRoot(cli, await api.get<Swarm>('/swarm'));
  return 0;
};

function printRoot(cli: Cli, { TLSInfo }: Swarm): void {
  if (!TLSInfo.TrustRoot) throw new CliError('No CA information available');
  cli.out(`${TLSInfo.TrustRoot.trim()}\n`);
}

async function follow(cli: Cli, api: Api, quiet: boolean): Promise<void> {
  const display = new ProgressDisplay(cli.process.stdout);
  const show = (message: ProgressMessage) => {
    if (!quiet) display.show(message);
  };
  const line = (id: string, status: string, progressDetail = {}) => show({ id, status, progressDetail });
  line('desired root digest', '');
  line('  rotated TLS certificates', '');
  line('  rotated CA certificates', ' ');
  const { signal, clock } = cli.process;
  let last = { count: -1, time: 0 };
  for (let done = false; !done && !signal.aborted; await clock.sleep(pause, signal)) {
    const { TLSInfo, RootRotationInProgress } = await api.get<Swarm>('/swarm');
    const all = await api.get<Node[]>('/nodes');
    const nodes = all.map(({ Description }) => Description.TLSInfo ?? {});
    line('desired root digest', `sha256:${sha256(TLSInfo.TrustRoot ?? '')}`);
    const issued = nodes.filter(
      (one) =>
        one.CertIssuerPublicKey === TLSInfo.CertIssuerPublicKey && one.CertIssuerSubject === TLSInfo.CertIssuerSubject,
    );
    const trusting = nodes.filter((one) => one.TrustRoot === TLSInfo.TrustRoot);
    const settled = issued.length === nodes.length && !RootRotationInProgress;
    const total = { total: nodes.length, units: 'nodes' };
    line('  rotated TLS certificates', '', { current: issued.length, ...total });
    line('  rotated CA certificates', ' ', { current: settled ? trusting.length : 0, ...total });
    done = settled && trusting.length === nodes.length;
    if (issued.length !== last.count) last = { count: issued.length, time: cli.now() };
    if (done || clock.timeout === undefined || cli.now() - last.time < clock.timeout) continue;
    // A node that is down gets no new certificate until it comes back.
    const late = all.filter((_, at) => !issued.includes(nodes[at]!)).map(({ Description }) => Description.Hostname);
    throw new CliError(`the certificates don't rotate: the old one is still on ${late.join(', ')}`);
  }
}
