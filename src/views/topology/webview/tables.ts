/** Shows the topology's objects as text tables, in sync with the diagram. */

import { statusOf } from '../../../trials/connections/map/connection-map';
import { element, make, say } from '../../webview/dom';
import type { TaskItem } from '../model/items';
import { isStandalone } from '../model/items';
import type { SearchMatcher } from '../model/query';
import type { TopologyGraph } from '../model/topology-graph';
import { stateText } from '../picture/draw-tasks';
import type { ShownConnection } from '../protocol';
import { nodeStateText, replicasText, reservedText, roleText, taskAddressTexts, taskSetText } from './labels';

const pageSize = 100;

interface Cell {
  readonly text: string;
  /** The key of the object that a click on the cell selects. */
  readonly key?: number;
}

class Table {
  readonly node = make('table');
  readonly #caption = make('caption');
  readonly #body = make('tbody');

  constructor(
    readonly title: string,
    columns: readonly string[],
    choose: (key: number) => void,
  ) {
    const head = make('thead');
    const row = make('tr');
    for (const column of columns) {
      const cell = make('th', '', say(column));
      cell.scope = 'col';
      row.append(cell);
    }
    head.append(row);
    this.node.append(this.#caption, head, this.#body);
    this.#body.addEventListener('click', (event) => {
      const key = (event.target as HTMLElement).closest('button')?.dataset.key;
      if (key) choose(Number(key));
    });
  }

  /** Updates the existing rows in place, so that the focus is kept. */
  show(rows: readonly (readonly Cell[])[], count: string, selected: number): void {
    this.#caption.textContent = `${this.title} · ${count}`;
    while (this.#body.rows.length > rows.length) this.#body.deleteRow(-1);
    for (const [index, cells] of rows.entries()) {
      const row = this.#body.rows[index] ?? this.#body.insertRow();
      const chosen = cells[0]?.key === selected;
      if (row.classList.contains('chosen') !== chosen) row.classList.toggle('chosen', chosen);
      for (const [column, cell] of cells.entries()) this.#write(row, column, cell);
    }
  }

  #write(row: HTMLTableRowElement, column: number, { text, key }: Cell): void {
    let cell = row.cells[column];
    if (!cell) {
      cell = column === 0 ? make('th') : make('td');
      if (column === 0) cell.scope = 'row';
      row.append(cell);
      if (column === 0) cell.append(make('button', 'link'));
    }
    const place = cell.querySelector('button') ?? cell;
    if (place.textContent !== text) place.textContent = text;
    if (key !== undefined) place.dataset.key = String(key);
  }
}

/** The tables of connections, nodes, services, networks and tasks, filtered by the search. */
export class Tables {
  readonly #place = element<HTMLElement>('tables');
  readonly #choose: (key: number) => void;
  readonly #chooseConnection: (id: number) => void;
  readonly #pager = make('nav');
  readonly #range = make('span');
  readonly #before = make('button');
  readonly #after = make('button');
  #tables: Record<'connections' | 'nodes' | 'services' | 'networks' | 'containers' | 'tasks', Table> | undefined;
  #page = 0;
  #again = (): void => {};

  constructor(choose: (key: number) => void, chooseConnection: (id: number) => void) {
    this.#chooseConnection = chooseConnection;
    this.#choose = choose;
    for (const [button, by] of [
      [this.#before, -1],
      [this.#after, 1],
    ] as const) {
      button.type = 'button';
      button.addEventListener('click', () => {
        this.#page += by;
        this.#again();
      });
    }
  }

  /** Removes the tables after the texts or the cluster changed. */
  clear(): void {
    this.#tables = undefined;
    this.#page = 0;
    this.#place.replaceChildren();
  }

  showConnections(connections: readonly ShownConnection[]): void {
    this.#tables ??= this.#make();
    const rows = connections
      .slice(0, 1_000)
      .map((connection) => [
        { text: connection.title, key: connection.id },
        { text: say(statusOf(connection)) },
        { text: connection.cause ?? '' },
        { text: connection.fix ?? '' },
      ]);

    const { length } = connections;
    this.#tables.connections.show(
      rows,
      rows.length < length ? say('rows', 1, rows.length, length) : String(length),
      -1,
    );
  }

  show(graph: TopologyGraph, finder: SearchMatcher | undefined, selected: number): void {
    this.#again = () => this.show(graph, finder, selected);
    this.#tables ??= this.#make();
    const { nodes, services, networks, tasks, containers } = this.#tables;
    const wanted: TaskItem[] = [];
    const containersOn: TaskItem[] = [];
    for (const node of [{ key: 0 }, ...graph.sortedNodes()])
      for (const task of graph.onNode(node.key).sorted(graph.order))
        if (!finder || finder.task(task)) (isStandalone(task) ? containersOn : wanted).push(task);
    const on = new Set(wanted.flatMap((task) => [task.node, task.service]));
    const meant = ({ key }: { key: number }): boolean => !finder || finder.object(key) || on.has(key);

    const meantNodes = graph.sortedNodes().filter(meant);
    nodes.show(
      meantNodes
        .slice(0, 1_000)
        .map((node) => [
          { text: node.name, key: node.key },
          { text: roleText(node) },
          { text: nodeStateText(node) },
          { text: node.address },
          { text: taskSetText(graph.onNode(node.key)) },
          { text: reservedText(node) },
        ]),
      String(meantNodes.length),
      selected,
    );
    const meantServices = graph.sortedServices().filter((service) => meant(service) && !graph.isContainer(service.key));
    services.show(
      meantServices.slice(0, 1_000).map((service) => [
        { text: service.name, key: service.key },
        {
          text: [replicasText(service), service.sickness || service.update].filter(Boolean).join(' · '),
        },
        { text: service.image },
        {
          text: service.networks
            .filter(({ network }) => graph.networks.has(network))
            .map(({ network, vip }) => `${graph.networks.get(network)!.name}${vip && ` ${vip}`}`)
            .join(', '),
        },
        {
          text: service.ports.map(({ published, target, protocol }) => `${published}:${target}/${protocol}`).join(', '),
        },
      ]),
      String(meantServices.length),
      selected,
    );
    const meantNetworks = graph
      .sortedNetworks()
      .filter((network) => network.swarm && (!finder || finder.object(network.key)));
    networks.show(
      meantNetworks.slice(0, 1_000).map((network) => [
        { text: network.name, key: network.key },
        { text: network.driver },
        { text: network.subnet },
        {
          text: graph
            .sortedServices()
            .filter((service) => service.networks.some((attachment) => attachment.network === network.key))
            .map(({ name }) => name)
            .join(', '),
        },
      ]),
      String(meantNetworks.length),
      selected,
    );
    this.#page = Math.max(0, Math.min(this.#page, Math.ceil(wanted.length / pageSize) - 1));
    const first = this.#page * pageSize;
    const shown = wanted.slice(first, first + pageSize);
    tasks.show(
      shown.map((task) => [
        { text: graph.taskName(task), key: task.key },
        { text: stateText({ graph, say }, task) },
        { text: graph.nodes.get(task.node)?.name ?? '–' },
        { text: taskAddressTexts(task).join(', ') },
        { text: task.failures > 0 ? String(task.failures) : '' },
      ]),
      String(wanted.length),
      selected,
    );
    containers.node.hidden = graph.containers === 0;
    containers.show(
      containersOn
        .slice(0, 1_000)
        .map((container) => [
          { text: graph.taskName(container), key: container.key },
          { text: stateText({ graph, say }, container) },
          { text: graph.services.get(container.service)?.image ?? '' },
          { text: graph.nodes.get(container.node)?.name ?? '' },
          { text: taskAddressTexts(container).join(', ') },
        ]),
      String(containersOn.length),
      selected,
    );
    this.#pager.hidden = wanted.length <= pageSize;
    this.#range.textContent = say('rows', first + 1, first + shown.length, wanted.length);
    this.#before.disabled = first === 0;
    this.#after.disabled = first + pageSize >= wanted.length;
  }

  #make() {
    const table = (title: string, columns: readonly string[]) => new Table(say(title), columns, this.#choose);
    const connections = new Table(
      say('viewConnections'),
      ['connection', 'result', 'cause', 'fix'],
      this.#chooseConnection,
    );
    connections.node.className = 'connections';

    const tables = {
      connections,
      nodes: table('viewNodes', ['name', 'role', 'state', 'addresses', 'tasksTitle', 'reserved']),
      services: table('services', ['name', 'replicas', 'image', 'viewNetworks', 'ports']),
      networks: table('viewNetworks', ['name', 'driver', 'subnet', 'services']),
      tasks: table('tasksTitle', ['taskColumn', 'state', 'node', 'addresses', 'failed']),
      containers: table('containersTitle', ['containerColumn', 'state', 'image', 'node', 'addresses']),
    };
    this.#before.textContent = say('before');
    this.#after.textContent = say('after');
    this.#pager.setAttribute('aria-label', say('tasksTitle'));
    this.#pager.replaceChildren(this.#before, this.#range, this.#after);
    const { nodes, services, networks, tasks, containers } = tables;
    const all = [connections, nodes, services, networks, containers, tasks].map(({ node }) => node);
    this.#place.replaceChildren(...all, this.#pager);
    return tables;
  }
}
