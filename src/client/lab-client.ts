import type {
  LabAddNode,
  LabBranch,
  LabChanges,
  LabClock,
  LabContainer,
  LabDiskMark,
  LabDnsLookup,
  LabDnsRequest,
  LabDnsResponse,
  LabDockerFolder,
  LabFault,
  LabFaultRequest,
  LabFiles,
  LabFork,
  LabHttpRequest,
  LabHttpResponse,
  LabImage,
  LabLogLine,
  LabNode,
  LabOpenResolver,
  LabPacket,
  LabProcess,
  LabRaftLog,
  LabRemoteCommand,
  LabResolver,
  LabServicePast,
  LabTimeline,
  LabUpstream,
  LabWrittenFiles,
  TaskExplanation,
} from '../api';
import { shellHeader } from '../api';
import type { LabUnchecked } from '../api/lab-unchecked';
import { momentHeader } from '../engine/past/moment';
import { queryString } from './filters';
import { jsonLines } from './json-lines';
import type { RawLine, Transport, TransportRequest } from './transport';
import { streamOf } from './transport';

/** What a reset leaves: no swarm, swarm-1 alone, all nodes in a swarm, or the same with managers only. */
export type LabResetKind = 'none' | 'swarm1' | 'swarm3' | 'managers3';

const ofShell = (shell: string | undefined) => (shell === undefined ? {} : { headers: { [shellHeader]: shell } });

/** The `/lab` routes of a simulated cluster: time, faults, explanations. A real engine answers them with 404. */
export class LabClient {
  readonly #call: <T>(request: TransportRequest) => Promise<T>;
  readonly #transport: Transport;

  constructor(call: <T>(request: TransportRequest) => Promise<T>, transport: Transport) {
    this.#call = call;
    this.#transport = transport;
  }

  /** Whether the other end is a simulation. */
  async available(): Promise<boolean> {
    return this.clock().then(
      () => true,
      () => false,
    );
  }

  /** With `at`, a moment as an event of the timeline names it: the clock there. */
  clock(options: { readonly at?: string; readonly signal?: AbortSignal } = {}): Promise<LabClock> {
    const { at, signal } = options;
    return this.#call({
      method: 'GET',
      path: '/lab/clock',
      ...(at !== undefined && { headers: { [momentHeader]: at } }),
      ...(signal && { signal }),
    });
  }

  /** What changes in the managers' store, tasks included, until `signal` aborts. */
  changes(signal?: AbortSignal): AsyncGenerator<LabChanges> {
    return jsonLines<LabChanges>(streamOf(this.#transport, { method: 'GET', path: '/lab/changes', signal }));
  }

  /** The packets of a node's overlay networks, until `signal` aborts. */
  packets(node: string, signal: AbortSignal): AsyncGenerator<readonly LabPacket[]> {
    const path = `/lab/nodes/${encodeURIComponent(node)}/packets`;
    return jsonLines(streamOf(this.#transport, { method: 'GET', path, signal }));
  }

  /** Commands of containers that run outside of the simulation, until `signal` aborts. */
  remoteCommands(signal: AbortSignal): AsyncGenerator<LabRemoteCommand> {
    return jsonLines<LabRemoteCommand>(streamOf(this.#transport, { method: 'GET', path: '/lab/errands', signal }));
  }

  /** Takes one of them on. Both sides then send lines of JSON. Throws EngineApiError when the command has ended, or another shell runs it. */
  takeRemoteCommand({ id }: LabRemoteCommand): Promise<RawLine> {
    // Without a body, Node would send the end of one where the raw lines begin.
    return this.#transport.hijack({ method: 'POST', path: `/lab/errands/${encodeURIComponent(id)}`, body: {} });
  }

  setClock(change: { readonly speed?: number; readonly paused?: boolean }): Promise<LabClock> {
    return this.#call({ method: 'PATCH', path: '/lab/clock', body: change });
  }

  /** Runs to the next event, or for a number of virtual milliseconds; the clock stays paused. */
  step(options: { readonly milliseconds?: number } = {}): Promise<LabClock> {
    return this.#call({ method: 'POST', path: '/lab/clock/step', body: options });
  }

  dns(request: LabDnsRequest): Promise<LabDnsResponse> {
    return this.#call({ method: 'POST', path: '/lab/dns', body: request });
  }

  /** What a container would be answered, without leaving a mark. */
  lookUp({ from, name, type = 'A' }: LabDnsRequest, explain = false): Promise<LabDnsLookup> {
    const query = new URLSearchParams({ from, name, type, ...(explain && { explain: 'true' }) });
    return this.#call({ method: 'GET', path: `/lab/dns?${query}` });
  }

  http(request: LabHttpRequest): Promise<LabHttpResponse> {
    return this.#call({ method: 'POST', path: '/lab/http', body: request });
  }

  explain(taskID: string): Promise<TaskExplanation> {
    return this.#call({ method: 'GET', path: `/lab/tasks/${encodeURIComponent(taskID)}/explain` });
  }

  /** What the simulation knows of these images. */
  images(names: readonly string[]): Promise<readonly LabImage[]> {
    return this.#call({ method: 'GET', path: `/lab/images${queryString({ name: names })}` });
  }

  /** All machines of the simulation, whether they are in a swarm or not. */
  nodes(): Promise<readonly LabNode[]> {
    return this.#call({ method: 'GET', path: '/lab/nodes' });
  }

  /** Adds a node that joins the swarm, if there is one; names follow the last one when none is given. */
  addNode(options: LabAddNode = {}): Promise<{ readonly ID: string; readonly Hostname: string }> {
    return this.#call({ method: 'POST', path: '/lab/nodes', body: options });
  }

  /** Switches a machine off (as by its plug, unless `orderly`) or on again, or takes it out of the world. */
  power(node: string, power: 'off' | 'on' | 'remove', orderly = false): Promise<void> {
    return this.#call({
      method: 'POST',
      path: `/lab/nodes/${encodeURIComponent(node)}/power`,
      body: { power, ...(orderly && { orderly }) },
    });
  }

  /** Puts files on a machine's disk. With a `shell`, the machine's other shells get them, too. */
  storeFiles(node: string, files: LabFiles, shell?: string): Promise<void> {
    const path = `/lab/nodes/${encodeURIComponent(node)}/files`;
    return this.#call({ method: 'PUT', path, body: files, ...ofShell(shell) });
  }

  /** Files that containers wrote on a machine's disk since an earlier answer. `logs`: their log files count from now on. */
  writtenFiles(node: string, since: number, logs?: true, shell?: string): Promise<LabWrittenFiles> {
    const path = `/lab/nodes/${encodeURIComponent(node)}/files${queryString({ since, logs })}`;
    return this.#call({ method: 'GET', path, ...ofShell(shell) });
  }

  diskMark(node: string, offer: string): Promise<LabDiskMark> {
    const path = `/lab/nodes/${encodeURIComponent(node)}/files/mark${queryString({ offer })}`;
    return this.#call({ method: 'GET', path });
  }

  raftLog(node: string): Promise<LabRaftLog> {
    return this.#call({ method: 'GET', path: `/lab/nodes/${encodeURIComponent(node)}/raft` });
  }

  /** The processes of a machine's containers. */
  processes(node: string): Promise<readonly LabProcess[]> {
    return this.#call({ method: 'GET', path: `/lab/nodes/${encodeURIComponent(node)}/processes` });
  }

  /** Gives one of them a signal, past the engine. */
  signal(node: string, pid: number, signal: number): Promise<void> {
    const path = `/lab/nodes/${encodeURIComponent(node)}/processes/${pid}`;
    return this.#call({ method: 'POST', path, body: { signal } });
  }

  /** What a node's gossip knows, as plain data. */
  networkdb(node: string): Promise<unknown> {
    return this.#call({ method: 'GET', path: `/lab/nodes/${encodeURIComponent(node)}/networkdb` });
  }

  /** The kernel's numbers of the interfaces on this engine's machine, by the IDs of their endpoints. */
  interfaces(): Promise<Readonly<Record<string, number>>> {
    return this.#call({ method: 'GET', path: '/lab/interfaces' });
  }

  /** The lines of an engine's log about present troubles. */
  engineLog(node: string): Promise<readonly LabLogLine[]> {
    return this.#call({ method: 'GET', path: `/lab/nodes/${encodeURIComponent(node)}/log` });
  }

  faults(): Promise<readonly LabFault[]> {
    return this.#call({ method: 'GET', path: '/lab/faults' });
  }

  addFault(fault: LabFaultRequest): Promise<LabFault> {
    return this.#call({ method: 'POST', path: '/lab/faults', body: fault });
  }

  /** Heals a fault. */
  removeFault(id: string): Promise<void> {
    return this.#call({ method: 'DELETE', path: `/lab/faults/${encodeURIComponent(id)}` });
  }

  /** Starts over with a factory-new cluster. */
  reset(kind: LabResetKind = 'swarm3'): Promise<void> {
    return this.#call({ method: 'POST', path: '/lab/reset', body: { kind } });
  }

  /** What happened: who did it, and why. While the history is being read (`read` before `now`), what is known so far. */
  timeline(
    options: {
      readonly since?: string;
      readonly until?: string;
      /** The events nearest to a time, in place of the last ones. */
      readonly around?: string;
      readonly limit?: number;
      readonly parts?: number;
      readonly of?: string;
      readonly detail?: boolean;
    } = {},
  ): Promise<LabTimeline> {
    return this.#call({ method: 'GET', path: `/lab/timeline${queryString(options)}` });
  }

  /** All that a service went through, by ID or name. */
  servicePast(service: string): Promise<LabServicePast> {
    return this.#call({ method: 'GET', path: `/lab/timeline/services/${encodeURIComponent(service)}` });
  }

  /** Goes on from an earlier moment; the history so far is kept among the branches. */
  fork(to: string): Promise<LabFork> {
    return this.#call({ method: 'POST', path: '/lab/fork', body: { to } });
  }

  /** Histories that were left. */
  branches(): Promise<readonly LabBranch[]> {
    return this.#call({ method: 'GET', path: '/lab/branches' });
  }

  /** Returns to a history that was left; the present one takes its place. */
  returnTo(branch: string): Promise<void> {
    return this.#call({ method: 'POST', path: `/lab/branches/${encodeURIComponent(branch)}/return` });
  }

  removeBranch(branch: string): Promise<void> {
    return this.#call({ method: 'DELETE', path: `/lab/branches/${encodeURIComponent(branch)}` });
  }

  /** Goes back to a virtual time; everything after it is forgotten. */
  rewind(to: string): Promise<LabClock> {
    return this.#call({ method: 'POST', path: '/lab/rewind', body: { to } });
  }

  /** The journal, one JSON line an entry. */
  journal(): Promise<string> {
    return this.#call({ method: 'GET', path: '/lab/journal' });
  }

  /** The cluster as it is at the moment on show, in lines of a journal without a past. */
  async state(): Promise<readonly string[]> {
    const text = await this.#call<string>({ method: 'GET', path: '/lab/state' });
    return text.split('\n').filter((line) => line !== '');
  }

  /** Puts the cluster that a journal tells of in place of this one; with `keep` this one is kept among the branches. */
  loadJournal(text: string, options: { readonly keep?: boolean } = {}): Promise<{ readonly branch?: string }> {
    const path = `/lab/journal${queryString({ keep: options.keep })}`;
    return this.#call({ method: 'PUT', path, body: text, headers: { 'Content-Type': 'text/plain' } });
  }

  /** Containers' resolvers that are open to programs of the host. */
  resolvers(): Promise<readonly LabResolver[]> {
    return this.#call({ method: 'GET', path: '/lab/resolvers' });
  }

  /** Opens a container's resolver on a loopback port, by UDP and TCP. */
  openResolver(request: LabOpenResolver): Promise<LabResolver> {
    return this.#call({ method: 'POST', path: '/lab/resolvers', body: request });
  }

  closeResolver(id: string): Promise<void> {
    return this.#call({ method: 'DELETE', path: `/lab/resolvers/${encodeURIComponent(id)}` });
  }

  /** The DNS servers outside of the cluster. */
  upstream(): Promise<LabUpstream> {
    return this.#call({ method: 'GET', path: '/lab/upstream' });
  }

  /** The things that the simulation has only assumed or imitated since it was opened. */
  unchecked(): Promise<readonly LabUnchecked[]> {
    return this.#call({ method: 'GET', path: '/lab/unchecked' });
  }

  /** Docker's settings inside the simulation. */
  dockerFolder(): Promise<LabDockerFolder> {
    return this.#call({ method: 'GET', path: '/lab/docker' });
  }

  /** Changes the files that are given; gives all. */
  changeDockerFolder(change: LabDockerFolder): Promise<LabDockerFolder> {
    return this.#call({ method: 'PATCH', path: '/lab/docker', body: change });
  }

  /** All containers of all nodes, for choosing who asks. */
  containers(): Promise<readonly LabContainer[]> {
    return this.#call({ method: 'GET', path: '/lab/containers' });
  }
}
