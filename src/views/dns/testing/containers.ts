import type { LabContainer } from '../../../api';
import { Lab } from '../../../simulation/engine/testing/lab';
import type { Era } from '../../../simulation/network';
import { openEmptyPanel } from './testbed';

/** The options of `docker run`. */
export interface Run {
  readonly node?: string;
  readonly network?: string;
  readonly image?: string;
  readonly hostname?: string;
  readonly aliases?: readonly string[];
  readonly links?: readonly string[];
  readonly search?: readonly string[];
  readonly extraHosts?: readonly string[];
}

/** Both have `dig` and `ping`. The first has glibc, and the second musl. */
export const images = ['tutum/dnsutils', 'nicolaka/netshoot'] as const;
export const nodes = ['swarm-1', 'swarm-2', 'swarm-3'] as const;

/** Opens a DNS panel on three machines of an era. They share the overlay `multi`, and each has its own bridge `local`. */
export async function openEra(era: Era) {
  const panel = await openEmptyPanel({ era });
  const lab = new Lab(panel.simulation.live);

  await lab.must('POST', '/networks/create', { Name: 'multi', Driver: 'overlay', Attachable: era === '1.12' });
  for (const node of nodes) {
    await lab.must('POST', '/networks/create', { Name: 'local' }, node);
    for (const image of images) await lab.askFor(120, 'POST', `/images/create?fromImage=${image}&tag=latest`, node);
  }

  /** Returns false if the engine refuses the options. */
  async function run(name: string, options: Run = {}): Promise<boolean> {
    const { node = 'swarm-1', network = 'multi', image = images[0], aliases = [] } = options;
    const body = {
      Image: image,
      Hostname: options.hostname,
      Cmd: ['sleep', '1000000'],
      HostConfig: {
        NetworkMode: network,
        Links: options.links,
        DnsSearch: options.search,
        ExtraHosts: options.extraHosts,
      },
      NetworkingConfig: { EndpointsConfig: network === 'default' ? {} : { [network]: { Aliases: aliases } } },
    };
    const created = await lab.ask('POST', `/containers/create?name=${name}`, body, node);
    return created.status < 400 && (await lab.askFor(30, 'POST', `/containers/${name}/start`, node)).status < 400;
  }

  const shell = async (container: LabContainer, script: string) =>
    (await lab.exec(container, ['sh', '-c', script], 60)).output;

  return { ...panel, lab, run, shell };
}

export type EraPanel = Awaited<ReturnType<typeof openEra>>;
