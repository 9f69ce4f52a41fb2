import type {
  LabAddNode,
  LabBranch,
  LabBranchNote,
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
import { momentHeader } from '../simulation/engine/past/moment';
import { queryString } from './filters';
import { jsonLines } from './json-lines';
import type { RawConnection, Transport, TransportRequest } from './transport';
import { streamOf } from './transport';

/**
 * The state after a reset: no swarm, a swarm of swarm-1 alone, a swarm of all nodes, or a swarm in which all nodes are
 * managers.
 */
export type LabResetKind = 'none' | 'swarm1' | 'swarm3' | 'managers3';

const shellHeaders = (shell: string | undefined) => (shell === undefined ? {} : { headers: { [shellHeader]: shell } });

/** The `/lab` routes of a simulated cluster: time, faults, explanations. A real engine answers them with 404. */
export class LabClient {
  readonly #call: <T>(request: TransportRequest) => Promise<T>;
  readonly #transport: Transport;

  constructor(call: <T>(request: TransportRequest) => Promise<T>, transport: Transport) {
    this.#call = call;
    this.#transport = transport;
  }

  async available(): Promise<boolean> {
    return this.clock().then(
      () => true,
      () => false,
    );
  }

  /** Returns the virtual clock, now or at the moment `at` of a timeline event. */
  clock(options: { readonly at?: string; readonly signal?: AbortSignal } = {}): Promise<LabClock> {
    const { at, signal } = options;
    return this.#call({
      method: 'GET',
      path: '/lab/clock',
      ...(at !== undefined && { headers: { [momentHeader]: at } }),
      ...(signal && { signal }),
    });
  }

  /** Streams the changes of the managers' store, including tasks, until `signal` aborts. */
  changes(signal?: AbortSignal): AsyncGenerator<LabChanges> {
    return jsonLines<LabChanges>(streamOf(this.#transport, { method: 'GET', path: '/lab/changes', signal }));
  }

  packets(node: string, signal: AbortSignal): AsyncGenerator<readonly LabPacket[]> {
    const path = `/lab/nodes/${encodeURIComponent(node)}/packets`;
    return jsonLines(streamOf(this.#transport, { method: 'GET', path, signal }));
  }

  /** Streams the containers' commands that must run outside the simulation, until `signal` aborts. */
  remoteCommands(signal: AbortSignal): AsyncGenerator<LabRemoteCommand> {
    return jsonLines<LabRemoteCommand>(streamOf(this.#transport, { method: 'GET', path: '/lab/errands', signal }));
  }

  /**
   * Claims a remote command; both sides then exchange JSON lines. Throws EngineApiError if the command has ended or
   * another shell runs it.
   */
  takeRemoteCommand({ id }: LabRemoteCommand): Promise<RawConnection> {
    // The request has an empty JSON body, because without one Node would write an end-of-body marker into the raw
    // stream.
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

  /** Asks as `dig` does: over UDP, and again over TCP if the reply is truncated. */
  async resolve(request: LabDnsRequest): Promise<LabDnsResponse> {
    const first = await this.dns(request);
    if (!first.reply.flags.tc) return first;

    return { ...(await this.dns({ ...request, transport: 'tcp' })), recordsOverUdp: first.reply.answers.length };
  }

  /** Resolves a name as a container would, without changing any state. */
  lookUp({ from, name, type = 'A', asProgram }: LabDnsRequest, explain = false): Promise<LabDnsLookup> {
    const query = new URLSearchParams({
      from,
      name,
      type,
      ...(explain && { explain: 'true' }),
      ...(asProgram && { asProgram: 'true' }),
    });
    return this.#call({ method: 'GET', path: `/lab/dns?${query}` });
  }

  http(request: LabHttpRequest): Promise<LabHttpResponse> {
    return this.#call({ method: 'POST', path: '/lab/http', body: request });
  }

  explain(taskID: string): Promise<TaskExplanation> {
    return this.#call({ method: 'GET', path: `/lab/tasks/${encodeURIComponent(taskID)}/explain` });
  }

  images(names: readonly string[]): Promise<readonly LabImage[]> {
    return this.#call({ method: 'GET', path: `/lab/images${queryString({ name: names })}` });
  }

  /** Lists all simulated machines, whether or not they are in a swarm. */
  nodes(): Promise<readonly LabNode[]> {
    return this.#call({ method: 'GET', path: '/lab/nodes' });
  }

  /** Adds a machine, which joins the swarm if there is one. By default it gets the next name in sequence. */
  addNode(options: LabAddNode = {}): Promise<{ readonly ID: string; readonly Hostname: string }> {
    return this.#call({ method: 'POST', path: '/lab/nodes', body: options });
  }

  /** Powers a machine off (abruptly, unless `orderly`), powers it on, or removes it from the simulation. */
  power(node: string, power: 'off' | 'on' | 'remove', orderly = false): Promise<void> {
    return this.#call({
      method: 'POST',
      path: `/lab/nodes/${encodeURIComponent(node)}/power`,
      body: { power, ...(orderly && { orderly }) },
    });
  }

  /** Puts files on a machine's disk. If `shell` names the sender, the machine's other shells get the files too. */
  storeFiles(node: string, files: LabFiles, shell?: string): Promise<void> {
    const path = `/lab/nodes/${encodeURIComponent(node)}/files`;
    return this.#call({ method: 'PUT', path, body: files, ...shellHeaders(shell) });
  }

  /**
   * Returns the files that containers wrote on a machine's disk since an earlier response. With `logs`, their log files
   * are included from now on.
   */
  writtenFiles(node: string, since: number, logs?: true, shell?: string): Promise<LabWrittenFiles> {
    const path = `/lab/nodes/${encodeURIComponent(node)}/files${queryString({ since, logs })}`;
    return this.#call({ method: 'GET', path, ...shellHeaders(shell) });
  }

  diskMark(node: string, offer: string): Promise<LabDiskMark> {
    const path = `/lab/nodes/${encodeURIComponent(node)}/files/mark${queryString({ offer })}`;
    return this.#call({ method: 'GET', path });
  }

  raftLog(node: string): Promise<LabRaftLog> {
    return this.#call({ method: 'GET', path: `/lab/nodes/${encodeURIComponent(node)}/raft` });
  }

  processes(node: string): Promise<readonly LabProcess[]> {
    return this.#call({ method: 'GET', path: `/lab/nodes/${encodeURIComponent(node)}/processes` });
  }

  /** Sends a signal directly to a container's process, bypassing the engine. */
  signal(node: string, pid: number, signal: number): Promise<void> {
    const path = `/lab/nodes/${encodeURIComponent(node)}/processes/${pid}`;
    return this.#call({ method: 'POST', path, body: { signal } });
  }

  /** Returns a node's gossip state (NetworkDB) as plain data. */
  networkdb(node: string): Promise<unknown> {
    return this.#call({ method: 'GET', path: `/lab/nodes/${encodeURIComponent(node)}/networkdb` });
  }

  /** Returns the kernel's interface indexes on this engine's machine, by endpoint ID. */
  interfaces(): Promise<Readonly<Record<string, number>>> {
    return this.#call({ method: 'GET', path: '/lab/interfaces' });
  }

  /** Returns the lines of an engine's log about current problems. */
  engineLog(node: string): Promise<readonly LabLogLine[]> {
    return this.#call({ method: 'GET', path: `/lab/nodes/${encodeURIComponent(node)}/log` });
  }

  faults(): Promise<readonly LabFault[]> {
    return this.#call({ method: 'GET', path: '/lab/faults' });
  }

  addFault(fault: LabFaultRequest): Promise<LabFault> {
    return this.#call({ method: 'POST', path: '/lab/faults', body: fault });
  }

  removeFault(id: string): Promise<void> {
    return this.#call({ method: 'DELETE', path: `/lab/faults/${encodeURIComponent(id)}` });
  }

  reset(kind: LabResetKind = 'swarm3'): Promise<void> {
    return this.#call({ method: 'POST', path: '/lab/reset', body: { kind } });
  }

  /**
   * Returns the cluster's events, with their actors and reasons. The result is partial while the history is being read
   * (`read` is before `now`).
   */
  timeline(
    options: {
      readonly since?: string;
      readonly until?: string;
      /** Selects the events nearest to this time instead of the latest events. */
      readonly around?: string;
      readonly limit?: number;
      readonly parts?: number;
      readonly of?: string;
      readonly detail?: boolean;
      readonly requests?: boolean;
    } = {},
  ): Promise<LabTimeline> {
    return this.#call({ method: 'GET', path: `/lab/timeline${queryString(options)}` });
  }

  /** Returns the whole history of a service, given by ID or name. */
  servicePast(service: string): Promise<LabServicePast> {
    return this.#call({ method: 'GET', path: `/lab/timeline/services/${encodeURIComponent(service)}` });
  }

  /** Continues from an earlier moment, and saves the current history as a branch. */
  fork(to: string): Promise<LabFork> {
    return this.#call({ method: 'POST', path: '/lab/fork', body: { to } });
  }

  branches(): Promise<readonly LabBranch[]> {
    return this.#call({ method: 'GET', path: '/lab/branches' });
  }

  /** Switches to a saved branch; the current history becomes a branch in its place. */
  returnTo(branch: string): Promise<void> {
    return this.#call({ method: 'POST', path: `/lab/branches/${encodeURIComponent(branch)}/return` });
  }

  setBranchNote(branch: string, note: LabBranchNote): Promise<void> {
    return this.#call({ method: 'PATCH', path: `/lab/branches/${encodeURIComponent(branch)}`, body: note });
  }

  removeBranch(branch: string): Promise<void> {
    return this.#call({ method: 'DELETE', path: `/lab/branches/${encodeURIComponent(branch)}` });
  }

  /** Rewinds to a virtual time, and discards all later history. */
  rewind(to: string): Promise<LabClock> {
    return this.#call({ method: 'POST', path: '/lab/rewind', body: { to } });
  }

  /** Returns the journal, with one line of JSON per entry. */
  journal(): Promise<string> {
    return this.#call({ method: 'GET', path: '/lab/journal' });
  }

  /** Returns a snapshot of the cluster at the viewed moment, as journal lines without history. */
  async state(): Promise<readonly string[]> {
    const text = await this.#call<string>({ method: 'GET', path: '/lab/state' });
    return text.split('\n').filter((line) => line !== '');
  }

  /** Replaces the cluster with that of a journal. With `keep`, the current cluster is saved as a branch. */
  loadJournal(text: string, options: { readonly keep?: boolean } = {}): Promise<{ readonly branch?: string }> {
    const path = `/lab/journal${queryString({ keep: options.keep })}`;
    return this.#call({ method: 'PUT', path, body: text, headers: { 'Content-Type': 'text/plain' } });
  }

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

  upstream(): Promise<LabUpstream> {
    return this.#call({ method: 'GET', path: '/lab/upstream' });
  }

  /** Lists everything that the simulation has only assumed or imitated since it was opened. */
  unchecked(): Promise<readonly LabUnchecked[]> {
    return this.#call({ method: 'GET', path: '/lab/unchecked' });
  }

  dockerFolder(): Promise<LabDockerFolder> {
    return this.#call({ method: 'GET', path: '/lab/docker' });
  }

  /** Changes the given files of the simulation's `~/.docker`, and returns all its files. */
  changeDockerFolder(change: LabDockerFolder): Promise<LabDockerFolder> {
    return this.#call({ method: 'PATCH', path: '/lab/docker', body: change });
  }

  /** Lists the containers of all nodes, so that the user can choose the source of a query. */
  containers(): Promise<readonly LabContainer[]> {
    return this.#call({ method: 'GET', path: '/lab/containers' });
  }
}
