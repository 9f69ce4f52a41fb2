import { descriptionLabel, profileFor } from '../../api';
import { MemoryOverlay } from '../../client/user-files/memory-overlay';
import { disk } from '../../client/user-files/node/disk';
import { officialImages } from '../../formats/image-names';
import { oneLine } from '../../formats/one-line';
import { relativeIfInside } from '../../formats/paths';
import { familiarName, parseReference } from '../../formats/reference';
import { readConfigRows } from '../../imitations/shell-tools/login';
import type { Cluster } from '../../simulation/engine/cluster';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { noteUnchecked, uncheckedIn } from '../../simulation/runtime/unchecked';
import type { Engines } from '../../terminal/shell/engines';
import { engineAt } from '../../terminal/shell/engines';
import type { ShellMachine } from '../../terminal/shell/machine';
import { copySwarm } from '../../trials/copy/copy-swarm';
import { readClusterFile } from '../stack-files';
import { recordUncheckedWork, uncheckedLines } from './not-checked';
import type { ShellCommandOptions } from './options';

const section = (title: string, lines: readonly string[]): string =>
  `${title}:${lines.length === 0 ? ' nothing' : ''}\n${lines.map((line) => `  ${oneLine(line)}\n`).join('')}`;

/** A run of `swarmscope sh --strict`, which keeps its writes in memory and lists its unchecked assumptions. */
export class Rehearsal {
  readonly #overlay = new MemoryOverlay(disk, { uid: process.getuid?.() ?? 0, gid: process.getgid?.() ?? 0 });
  readonly files = this.#overlay.files;
  /** The objects that collect unchecked assumptions: this rehearsal, and the clocks of its swarm and shell. */
  readonly #sources = new Set<object>([this]);
  #cluster: Cluster | undefined;

  /** Returns the journal of a copy of the swarm that `--cluster` describes. */
  async journalFor({
    cluster: file,
    swarm: { seed, images, profile },
    hasProfile,
  }: ShellCommandOptions): Promise<readonly string[] | undefined> {
    if (file === undefined) return undefined;
    const cluster = await readClusterFile(file);
    const version = hasProfile || cluster.engine === undefined ? profile : profileFor(cluster.engine);
    const { lines, doubts } = await copySwarm({ cluster, host: nodeTimers, seed, images, profile: version });
    for (const doubt of [
      `the copy of ${file} lacks the machines' files and the data of volumes and secrets`,
      ...doubts,
    ])
      noteUnchecked(this, 'other', doubt);
    return lines;
  }

  /** Restricts the simulated registry to images that a real registry could have. */
  onCluster(cluster: Cluster): void {
    const { registry, sim, swarms } = cluster;
    this.#cluster = cluster;
    this.#sources.add(sim);
    const tasks = () => [...swarms].flatMap(({ store }) => [...store.all('task')]);
    const imagesOf = (some: ReturnType<typeof tasks>) =>
      new Set(
        some.flatMap(({ Spec }) => Spec.ContainerSpec?.Image || []).map((image) => familiarName(parseReference(image))),
      );
    const running = imagesOf(tasks().filter(({ Status }) => Status.State === 'running'));
    // An image also counts as existing if a service describes it in a label.
    const described = () => imagesOf(tasks().filter(({ Spec }) => Spec.ContainerSpec?.Labels?.[descriptionLabel]));
    registry.assumes = (reference) => {
      const [{ repository, tag }, name] = [reference, familiarName(reference)];
      // Don't assume that a localhost image exists: a registry running on a machine would already have served it.
      const isPublic = repository.includes('/')
        ? !/^(?:localhost|127\.[\d.]+)[:/]/.test(repository)
        : officialImages.has(repository);
      const mayExist =
        running.has(name) ||
        (!registry.hasPushed(repository) &&
          (isPublic || registry.catalogue.find(repository, tag) !== undefined || described().has(name)));
      if (mayExist) noteUnchecked(sim, 'image', name);
      return mayExist;
    };
  }

  onMachine(machine: ShellMachine, engines: Engines): ShellMachine {
    const addressOf = (host: string) =>
      readConfigRows(machine.files, '/etc/hosts').find((row) => row.includes(host))?.[0];
    return {
      ...machine,
      engine: (address, tls) => engineAt({ ...engines, addressOf, heedsDomains: true }, address, tls),
      observe: (program) => (process) => {
        this.#sources.add(process.sim);
        return program(recordUncheckedWork(process, machine));
      },
    };
  }

  /** Returns the final report: the files that would have changed, and the unchecked assumptions. */
  report(cwd: string): string {
    for (const engine of this.#cluster?.engines ?? [])
      if (engine.swarmAddress !== engine.address && !engine.hasExtraAddress(engine.swarmAddress))
        noteUnchecked(
          this,
          'other',
          `address ${engine.swarmAddress}: taken to lead to ${engine.name}, which has ${engine.address}`,
        );
    const files = this.#overlay
      .changes()
      .map(({ kind, path }) => `${kind} ${relativeIfInside(disk.resolve(cwd), path)}`);
    return (
      (files.length > 0 ? section('Files that the script would have changed', files) : '') +
      section('Not checked', uncheckedLines([...this.#sources].flatMap(uncheckedIn)))
    );
  }
}
