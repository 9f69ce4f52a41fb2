import type { Service } from '../../../api';
import type { ClusterModel } from '../cluster-model';
import { t } from '../l10n';
import type { Row, RowSource } from './rows';
import { joinDescription } from './rows';
import { byServiceName, isSick, serviceRow } from './service-rows';
import { matchesText } from './service-search';
import { StackRows, stackNameOf } from './stack-rows';

/** A tree with up to this many rows fits into its view, so its unhealthy services aren't moved to the top. */
const fittingRows = 8;

export interface ServiceFilter {
  readonly text: string;
  readonly onlySick: boolean;
}

/**
 * The rows of the Services view: stacks, then services without a stack. A long tree lists its unhealthy services at the
 * top. A recovered service stays at the top until `tidy` is called or a newly unhealthy service replaces it.
 */
export class ServiceTree implements RowSource {
  isFlat = false;
  filter: ServiceFilter | undefined;
  /** True to keep services that become unhealthy from moving to the top of the tree. */
  isHeld = false;
  readonly #stacks: StackRows;
  /** The IDs of the services at the top of the tree. */
  #first: string[] = [];

  constructor(
    private readonly model: ClusterModel,
    fileOf: (stack: string) => string | undefined,
  ) {
    this.#stacks = new StackRows(model, fileOf);
  }

  roots(): Row[] {
    const { model, filter } = this;
    const all = model.objects.services.values().sort(byServiceName);
    const matches = (service: Service) => matchesText(model, service, filter?.text ?? '');
    const shown = all.filter(matches);
    const stacks = this.#isGrouped ? this.#stacks.roots() : [];
    const isLong = stacks.length + shown.length > fittingRows;
    const atTop = this.#updateFirst(all);
    const first = new Set(isLong || filter?.onlySick ? atTop.filter(matches) : []);
    const others = filter?.onlySick ? [] : shown.filter((service) => !first.has(service) && !this.#isInStack(service));
    return [
      ...[...first].map((service) => this.#firstRow(service)),
      ...stacks,
      ...others.map((service) => serviceRow(model, service)),
    ];
  }

  children(row: Row): Row[] {
    return this.#stacks.children(row);
  }

  tooltip(row: Row): string {
    return this.#stacks.tooltip(row);
  }

  /** Removes the recovered services from the top of the tree, and sorts the unhealthy ones. */
  tidy(): void {
    this.#first = [];
    this.isHeld = false;
  }

  /** Returns the IDs of the rows from the top level down to a service. */
  pathTo(id: string): string[] {
    const service = this.model.objects.services.get(id);
    if (!service || !this.#isInStack(service)) return [`service:${id}`];
    const atTop = `sick/service:${id}`;
    return this.roots().some((row) => row.id === atTop) ? [atTop] : [`stack:${stackNameOf(service)}`, `service:${id}`];
  }

  /** Returns true if services are grouped by stack. A filter shows a flat list, so that no match is hidden. */
  get #isGrouped(): boolean {
    return !this.isFlat && !this.filter;
  }

  #isInStack(service: Service): boolean {
    return this.#isGrouped && stackNameOf(service) !== undefined;
  }

  #updateFirst(all: readonly Service[]): Service[] {
    const { model } = this;
    const first = this.#first.flatMap((id) => model.objects.services.get(id) ?? []);
    if (!this.isHeld) {
      const known = new Set(first);
      const added = all.filter((service) => isSick(model, service) && !known.has(service));
      for (const [index, service] of first.entries())
        if (!isSick(model, service)) first[index] = added.shift() ?? service;
      first.push(...added);
    }
    this.#first = first.map(({ ID }) => ID);
    return first;
  }

  #firstRow(service: Service): Row {
    const row = serviceRow(this.model, service, isSick(this.model, service) ? undefined : t('was failing'));
    // Prefix the row's ID if the service also appears under its stack, because two rows can't share an ID.
    return this.#isInStack(service) ? { ...row, id: `sick/${row.id}` } : row;
  }
}

/** Summarizes a filter for the view's title. */
export const filterText = (filter: ServiceFilter | undefined): string =>
  joinDescription(filter?.onlySick && t('only failing'), filter?.text && `“${filter.text}”`);
