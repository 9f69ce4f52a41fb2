import type { SearchMatcher } from '../model/query';
import type { Format } from './formats';

/** A rectangle, in pixels from the diagram's top left corner. */
export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A rounded label for a service on a network, or for a published port. */
export interface Pill extends Rect {
  readonly service: number;
  readonly text: string;
  /** The label's second text: a service's VIP, or the name of the service behind a port. */
  readonly detail: string;
}

/** A network, drawn as a line with its services on it. */
export interface Rail extends Rect {
  /** The network's key, or 0 for services without a network. */
  readonly network: number;
  readonly pills: readonly Pill[];
  /** The height of the network's first row, which has its name and its line. */
  readonly step: number;
  /** The x coordinate at which the network's line begins, after its name. */
  readonly line: number;
  /** The number of services that don't fit on the network's line. */
  readonly more: number;
}

/** A grid of tasks: those of a node, or those of a service on a network. */
export interface Block extends Rect {
  /** The owner of the tasks: a node, or a service on a network. */
  readonly node?: number;
  readonly service?: number;
  readonly network?: number;
  /** The number of tasks in the block. */
  readonly count: number;
  readonly columns: number;
  /** The format and size of each task, stretched to fill the block. */
  readonly look: Format['name'];
  readonly chip: Format['chip'];
  /** The label of the block's service, drawn before the block. */
  readonly pill?: Pill;
  /** The number of tasks with problems, set for a service's group on a node. */
  readonly trouble?: number;
}

/** A stack's name and colour bar, drawn around its services' task groups in a node's box. */
export interface Band extends Rect {
  readonly stack: string;
  /** The key of any service in the stack. */
  readonly service: number;
}

/** The box of a node, of a network, or of the tasks that wait for a node. */
export interface Lane extends Rect {
  readonly kind: 'node' | 'network' | 'waiting';
  /** The key of the node or network, or 0 for services without a network. */
  readonly key: number;
  readonly blocks: readonly Block[];
  readonly bands?: readonly Band[];
}

/** The diagram's layout. The rectangles of single tasks are computed on demand. */
export interface Arrangement {
  readonly width: number;
  readonly height: number;
  readonly format: Format;
  /** The y coordinate of the line with the published ports, or 0 if there are none. */
  readonly edge: number;
  readonly ports: readonly Pill[];
  /** The number of ports that don't fit. */
  readonly morePorts: number;
  readonly rails: readonly Rail[];
  /** The number of networks that don't fit. */
  readonly moreRails: number;
  /** The position of the button below the networks that expands or collapses them. */
  readonly foot?: { readonly x: number; readonly y: number };
  readonly lanes: readonly Lane[];
  /** The number of node or network boxes side by side. */
  readonly columns: number;
}

export interface ArrangeOptions {
  readonly view: 'nodes' | 'networks';
  readonly width: number;
  readonly height: number;
  readonly measure: (text: string) => number;
  /** The index of the level of detail that the user chose. The default is the most detailed one that fits. */
  readonly format?: number;
  /** A search that hides everything except its matches. */
  readonly only?: SearchMatcher;
  /** Returns true for the services to show first if a network's line has no room for all. */
  readonly first?: (service: number) => boolean;
  /** True to show all ports, networks and services, in as many rows as they need. */
  readonly unfolded?: boolean;
  /** True to show unassigned tasks. False while they are new and likely to get a node soon. */
  readonly waiting: boolean;
  /** The previous layout, which the new one keeps if it still fits well enough. */
  readonly before?: Arrangement;
}

/** The node or network boxes ("lanes") of a layout, and the y coordinate at which they end. */
export interface LaneLayout {
  readonly lanes: readonly Lane[];
  readonly columns: number;
  /** The y coordinate at which the node or network boxes would end at their minimum height. */
  readonly needed: number;
  readonly bottom: number;
}

/** Returns the rectangle of the task at an index in a block. */
export function chipAt({ x, y, columns, chip }: Block, index: number): Rect {
  return {
    x: x + (index % columns) * (chip.width + chip.gap),
    y: y + Math.floor(index / columns) * (chip.height + chip.gap),
    width: chip.width,
    height: chip.height,
  };
}

export function contains({ x, y, width, height }: Rect, atX: number, atY: number): boolean {
  return atX >= x && atX < x + width && atY >= y && atY < y + height;
}

export function overlaps(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}
