import { descriptionLabel, profileFor } from '../../api';
import type { Engines } from '../../cli/shell/engines';
import { engineAt } from '../../cli/shell/engines';
import type { ShellMachine } from '../../cli/shell/machine';
import { rowsOf } from '../../cli/tools/login';
import { MemoryOverlay } from '../../client/memory-overlay';
import { disk } from '../../client/node/disk';
import { officialImages } from '../../daemon/images/catalogue/official';
import type { Cluster } from '../../engine/cluster';
import { nodeTimers } from '../../engine/listeners/host-timers';
import { oneLine } from '../../formats/one-line';
import { pathFrom } from '../../formats/paths';
import { familiarName, parseReference } from '../../formats/reference';
import { noteUnchecked, uncheckedIn } from '../../sim/unchecked';
import { copySwarm } from '../../stack/trial/copy-swarm';
import { readClusterFile } from '../stack-files';
import { observed, uncheckedLines } from './not-checked';
import type { Wanted } from './options';

const section = (title: string, lines: readonly string[]): string =>
  `${title}:${lines.length === 0 ? ' nothing' : ''}\n${lines.map((line) => `  ${oneLine(line)}\n`).join('')}`;

/** A run of `swarmscope sh --strict`: its writes stay in memory, and it lists what it has only assumed. */
export class Rehearsal {
  readonly #overlay = new MemoryOverlay(disk, { uid: process.getuid?.() ?? 0, gid: process.getgid?.() ?? 0 });
  readonly files = this.#overlay.files;
  /** The objects that have notes of this run: this one, and the clocks of its swarm and its shell. */
  readonly #sources = new Set<object>([this]);
  #cluster: Cluster | undefined;

  /** The stored form of a copy of the swarm that `--cluster` describes. */
  async journalFor({
    cluster: file,
    swarm: { seed, images, profile },
    hasProfile,
  }: Wanted): Promise<readonly string[] | undefined> {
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

  /** Lets the swarm's registry assume only the images that a real one may have. */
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
    // A service may describe its image itself.
    const described = () => imagesOf(tasks().filter(({ Spec }) => Spec.ContainerSpec?.Labels?.[descriptionLabel]));
    registry.assumes = (reference) => {
      const [{ repository, tag }, name] = [reference, familiarName(reference)];
      // A registry on a machine would have answered itself.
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
    const addressOf = (host: string) => rowsOf(machine.files, '/etc/hosts').find((row) => row.includes(host))?.[0];
    return {
      ...machine,
      engine: (address, tls) => engineAt({ ...engines, addressOf, heedsDomains: true }, address, tls),
      observe: (program) => (process) => {
        this.#sources.add(process.sim);
        return program(observed(process, machine));
      },
    };
  }

  /** The last lines of the run. */
  report(cwd: string): string {
    for (const engine of this.#cluster?.engines ?? [])
      if (engine.swarmAddress !== engine.address && !engine.hasMore(engine.swarmAddress))
        noteUnchecked(
          this,
          'other',
          `address ${engine.swarmAddress}: taken to lead to ${engine.name}, which has ${engine.address}`,
        );
    const files = this.#overlay.changes().map(({ kind, path }) => `${kind} ${pathFrom(disk.resolve(cwd), path)}`);
    return (
      (files.length > 0 ? section('Files that the script would have changed', files) : '') +
      section('Not checked', uncheckedLines([...this.#sources].flatMap(uncheckedIn)))
    );
  }
}
