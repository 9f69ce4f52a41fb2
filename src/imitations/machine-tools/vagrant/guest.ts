// A simulated machine that a Vagrantfile defines.

import type { LabNode } from '../../../api';
import { mountTable, readShares, sharesText } from '../../../formats/mount-table';
import { vagrantNameFile } from '../../../formats/paths';
import { alpineNamed } from '../../../simulation/daemon/images/system-files';
import type { Process } from '../../../simulation/unix';
import type { Files } from '../../../simulation/unix/files';
import type { Run } from '../../../simulation/unix/run-command';
import { call, derive } from '../../../simulation/unix/run-command';
import { hasHostname, isOn } from '../../../terminal/shell/engines';
import { diskOf, forgetRemoved } from '../../../terminal/shell/login-disks';
import type { Forward } from '../../../terminal/shell/tunnels';
import { forwardsFile, forwardsText, readForwards } from '../../../terminal/shell/tunnels';
import { waitFor } from '../../../terminal/shell/wait-for';
import { machineEngineUrl, parseMachineSize } from '../../docker-machine/machines';
import { switchPowerCleanly } from '../../docker-machine/power';
import { filesOfUbuntu, releaseOfBox } from '../../docker-machine/ubuntu';
import { runLoginShell, storeWrittenFiles } from '../../shell-tools/login';
import { isShowingPast } from '../../shell-tools/own-login';
import { cutsBy, labOf, outsideOf, setCuts } from '../../shell-tools/own-machine';
import { syncFolders } from './synced-folders';
import type { Machine } from './vagrantfile';

export const home = '/home/vagrant';

/** Red Hat-based boxes keep the domain in their host name. */
const keepsDomain = /centos|rhel|rocky|alma|fedora|oracle/i;

/** Shortened versions of the files that scripts change on an Alpine box. */
const ofAlpine = {
  '/etc/inittab': '::sysinit:/sbin/openrc sysinit\n::sysinit:/sbin/openrc boot\n::wait:/sbin/openrc default\n',
  '/etc/modules': 'af_packet\nipv6\n',
  '/etc/rc.conf': '#rc_cgroup_mode="unified"\n',
};

export class Guest {
  node: LabNode | undefined;
  isSaved = false;
  readonly hostname: string;

  /** `host` is the machine that the shell runs on. */
  constructor(
    readonly process: Process,
    readonly machine: Machine,
    private readonly host: LabNode,
  ) {
    const { name, hostname = name, box = '' } = machine;
    this.hostname = keepsDomain.test(box) ? hostname : hostname.replace(/\..*/, '');
  }

  /** The machine's name in the simulation if its host name is already taken. */
  get #otherName(): string {
    return `vagrant-${this.machine.name.replace(/[^\w.-]/g, '-')}`;
  }

  get isRunning(): boolean {
    return this.node !== undefined && isOn(this.node) && !this.isSaved;
  }

  /** Looks up this machine among the simulation's machines. */
  *find(): Run<void> {
    const nodes = yield* waitFor(labOf(this.process).nodes());
    this.node = nodes.findLast(
      ({ Hostname, vagrantName }) =>
        [this.hostname, this.#otherName].includes(Hostname) && vagrantName === this.machine.name,
    );
    this.isSaved = this.node !== undefined && (yield* cutsBy(this.#within, 'vagrant')).length > 0;
    // The SSH port stays forwarded even while the machine is off. Otherwise a login to that port would reach the
    // shell's own machine.
    const isOpen = ({ address, far }: Forward) =>
      nodes.some(
        (node) => node.Address === address && (far === '22' || (node === this.node ? this.isRunning : isOn(node))),
      );
    yield* this.#forward((all) => all.filter(isOpen));
  }

  get #within(): Process {
    return derive(this.process, { hostname: this.node!.Hostname });
  }

  /**
   * Suspends or resumes the machine. The simulation can't freeze a machine, so it cuts it off from the network, which
   * keeps its containers.
   */
  *save(isSaved: boolean, guests: readonly Guest[]): Run<void> {
    this.say(isSaved ? 'Saving VM state and suspending execution...' : 'Resuming suspended VM...');
    this.isSaved = isSaved;
    // If all machines are suspended, they are cut off only from the host, so that none sees another as down.
    const cut = guests.some(({ isRunning }) => isRunning) ? {} : { from: [this.host.Hostname] };
    for (const one of guests) if (one.node) yield* setCuts(one.#within, 'vagrant', one.isSaved ? [cut] : []);
    yield* isSaved ? this.find() : this.connect();
  }

  say(text: string): void {
    this.process.stdout(`==> ${this.machine.name}: ${text}\n`);
  }

  detail(text: string): void {
    this.process.stdout(`    ${this.machine.name}: ${text}\n`);
  }

  /** Calls `work` with the machine's files, then saves them. */
  *change<Result>(work: (files: Files) => Result, name = this.node!.Hostname): Run<Result> {
    const result = work((yield* diskOf(this.process, name)).files);
    yield* storeWrittenFiles(this.process, name);
    return result;
  }

  *create(): Run<void> {
    const { process, machine, hostname } = this;
    const { addresses, cpus, megabytes, box } = machine;
    const lab = labOf(process);
    yield* forgetRemoved(process);
    const nodes = yield* waitFor(lab.nodes());
    const isTaken = nodes.some((node) => hasHostname(node, hostname));
    const name = isTaken ? this.#otherName : hostname;
    const address = addresses.find((one) => one !== undefined);
    const owner = nodes.find(({ Address }) => Address === address);
    if (owner)
      throw new Error(
        `# ${owner.Hostname} has ${address} already: give ${machine.name} another address. Real machines would start, and disturb each other`,
      );
    if (addresses.length > 1) process.stderr(`# ${machine.name} gets one network: the simulation has no others\n`);
    this.say(`Importing base box '${box}'...`);
    const place = { ...(address && { address }), ...(addresses.length > 0 && { hasNat: true }) };
    yield* waitFor(
      lab.addNode({ name, join: false, ...place, ...parseMachineSize(cpus, megabytes && `${megabytes}m`) }),
    );
    yield* this.change((files) => {
      files.write(vagrantNameFile, machine.name);
      files.write(`${home}/.ssh/authorized_keys`, '');
      const release = releaseOfBox(box ?? '');
      for (const [path, text] of Object.entries(release ? filesOfUbuntu(release) : {})) files.write(path, text);
      if (box && /alpine/i.test(box)) {
        for (const [path, text] of Object.entries({ ...alpineNamed(box), ...ofAlpine })) files.write(path, text);
        files.remove('/etc/debian_version');
        files.makeFolder('/etc/local.d');
      }
      if (isTaken) files.write('/etc/hostname', `${hostname}\n`);
    }, name);
    yield* this.find();
  }

  *power(to: 'on' | 'off' | 'remove'): Run<void> {
    yield* waitFor(switchPowerCleanly(labOf(this.process), this.node!.Hostname, to));
    outsideOf(this.process).disturbed('machine');
    yield* this.find();
  }

  /** Finishes booting a machine: mounts its synced folders and forwards its ports. */
  *boot(): Run<void> {
    const { process, machine, host } = this;
    this.say('Forwarding ports...');
    for (const [near, far] of machine.ports) this.detail(`${far} (guest) => ${near} (host) (adapter 1)`);
    this.say('Booting VM...');
    // In a script, booting takes 30 seconds, because scripts rely on that delay. Interactive users don't have to wait.
    if (process.ctrlCAfter !== undefined) yield* call(derive(process, { argv: ['sleep', '30'] }));
    this.say('Machine booted and ready!');
    yield* this.connect();
    if (machine.folders.size > 0) this.say('Mounting shared folders...');
    for (const [target, source] of machine.folders) this.detail(`${source} => ${target}`);
    // The simulation uses the first share that contains a path, so nested shares come first.
    const shares = [...machine.folders]
      .sort(([one], [other]) => other.length - one.length)
      .map(([target, source]) => ({ device: 'vagrant', target, address: host.Address, source }));
    yield* this.change((files) => {
      const others = readShares(files.read(mountTable)).filter(({ device }) => device !== 'vagrant');
      files.write(mountTable, sharesText([...shares, ...others]));
    });
    // Creates `/vagrant/.vagrant`, where scripts store their join tokens.
    if (machine.folders.has('/vagrant')) yield* this.change((files) => files.makeFolder('/vagrant/.vagrant'));
  }

  /** Updates the synced folders and opens the forwarded ports. */
  *connect(): Run<void> {
    const { process, machine, host } = this;
    yield* syncFolders(process, host.Hostname, [...machine.folders.values()]);
    const own = [...new Map(machine.ports)].map(([near, far]) => ({ near, address: this.node!.Address, far }));
    yield* this.#forward((all) => [...own, ...all.filter(({ near }) => !own.some((one) => one.near === near))]);
  }

  /** Changes the ports that the shell's machine forwards. */
  *#forward(changed: (all: readonly Forward[]) => readonly Forward[]): Run<void> {
    const { process } = this;
    const textFor = (files: Files) =>
      forwardsText(changed(readForwards(files.read(forwardsFile))).toSorted((a, b) => Number(a.near) - Number(b.near)));
    if (textFor(process.fs) !== (process.fs.read(forwardsFile) ?? '') && !(yield* isShowingPast(process)))
      yield* this.change((files) => files.write(forwardsFile, textFor(files)), process.hostname);
  }

  /** Runs a command, or a shell, as the user `vagrant`. */
  login(words: readonly string[], process = this.process): Run {
    const { Hostname: name } = this.node!;
    // The login's home folder starts empty, instead of showing the current folder.
    return runLoginShell(
      derive(process, { cwd: '/nonexistent' }),
      { name, user: 'vagrant', url: machineEngineUrl(this.node!) },
      words,
    );
  }
}
