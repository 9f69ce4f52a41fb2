import type { Finder } from '../model/query';
import type { Format } from './formats';

/** Pixels from the top left corner of the whole picture. */
export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A service or port on a rail or at the edge. */
export interface Pill extends Rect {
  /** Key of the service. */
  readonly service: number;
  readonly text: string;
  /** VIP, or the service behind a port. */
  readonly detail: string;
}

/** A network as a line, with the services on it. */
export interface Rail extends Rect {
  /** Key of the network; 0 for services on none. */
  readonly network: number;
  readonly pills: readonly Pill[];
  /** Height of its first row, which has the name and the line. */
  readonly step: number;
  /** Where the line begins, after the name. */
  readonly line: number;
  /** Services for which there is no room. */
  readonly more: number;
}

/** Tasks in rows and columns: of a node, or of a service on a network. */
export interface Block extends Rect {
  /** Whose tasks: on a node, or of a service on a network. */
  readonly node?: number;
  readonly service?: number;
  readonly network?: number;
  /** How many tasks stand there. */
  readonly count: number;
  readonly columns: number;
  /** How a task is drawn, and its size, which fills the block. */
  readonly look: Format['name'];
  readonly chip: Format['chip'];
  /** The service that the block belongs to, in front of it. */
  readonly pill?: Pill;
  /** In a group of a node's tasks: how many of them are in trouble. */
  readonly trouble?: number;
}

/** The name of a stack and its colour bar, around the groups of its services in a lane. */
export interface Band extends Rect {
  readonly stack: string;
  /** Key of one of its services. */
  readonly service: number;
}

/** A node, a network, or the tasks that wait for a node. */
export interface Lane extends Rect {
  readonly kind: 'node' | 'network' | 'waiting';
  /** Key of the node or network; 0 for services on no network. */
  readonly key: number;
  readonly blocks: readonly Block[];
  readonly bands?: readonly Band[];
}

/** Where everything is. Chips have no rectangles of their own before somebody looks at them. */
export interface Arrangement {
  readonly width: number;
  readonly height: number;
  readonly format: Format;
  /** Line between the cluster and the world, where published ports are; 0 when there is none. */
  readonly edge: number;
  readonly ports: readonly Pill[];
  /** Ports for which there is no room. */
  readonly morePorts: number;
  readonly rails: readonly Rail[];
  /** Networks for which there is no room. */
  readonly moreRails: number;
  /** The place of the button below the rails, which unfolds or folds them. */
  readonly foot?: { readonly x: number; readonly y: number };
  readonly lanes: readonly Lane[];
  /** Lanes side by side. */
  readonly columns: number;
}

/** What the places of things depend on. */
export interface ArrangeOptions {
  readonly view: 'nodes' | 'networks';
  readonly width: number;
  readonly height: number;
  /** Width of a text in pixels. */
  readonly measure: (text: string) => number;
  /** Number of the format that a person chose; without one, what fits. */
  readonly format?: number;
  /** Only what is looked for is shown. */
  readonly only?: Finder;
  /** Services that are to be seen on rails that have no room for all. */
  readonly first?: (service: number) => boolean;
  /** All ports, networks and services are shown, in as many rows as they need. */
  readonly unfolded?: boolean;
  /** Tasks without a node are shown: not those that get one in a moment. */
  readonly waiting: boolean;
  /** What was shown before: it stays where it is as long as that is sensible. */
  readonly before?: Arrangement;
}

/** Lanes with what is left below them. */
export interface Laid {
  readonly lanes: readonly Lane[];
  readonly columns: number;
  /** Where the lanes would end if they were as low as their tasks let them. */
  readonly needed: number;
  readonly bottom: number;
}

/** Where the chip with this number stands in a block. */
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
