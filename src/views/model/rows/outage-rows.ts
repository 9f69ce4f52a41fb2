import type { ClusterModel } from '../cluster-model';
import { outageTexts } from '../connection';
import { t } from '../l10n';
import { escapeMarkdown } from '../markdown';
import type { Row, RowSource } from './rows';
import { colors } from './rows';

export const outageRowID = 'outage';

/** Returns the Markdown that starts each hover during an outage. */
export function outageNote({ connection }: Pick<ClusterModel, 'connection'>): string {
  const texts = outageTexts(connection);
  return texts ? `**${escapeMarkdown(texts.text)}**\n\n` : '';
}

/** Returns a row without the icon colour and animation that would suggest that the object is healthy or progressing. */
function faded(row: Row): Row {
  const { name, color } = row.icon;
  if (color !== colors.good && color !== colors.busy) return row;
  return { ...row, icon: { name: name.replace('~spin', ''), color: colors.off } };
}

const survivorsCount = (count: number): string =>
  count === 1 ? t('1 task still runs') : t('{0} tasks still run', count);

/** Wraps a tree's rows. During an outage no row is green, and one tree's first row names the cause. */
export class OutageRows implements RowSource {
  constructor(
    private readonly model: Pick<ClusterModel, 'connection' | 'survivors'>,
    private readonly source: RowSource,
    private readonly namesCause: boolean,
  ) {}

  /** Skips loading during an outage, because a hanging request would block the tree. */
  async prepare(): Promise<void> {
    if (this.model.connection.kind === 'current' || this.model.survivors) await this.source.prepare?.();
  }

  roots(): Row[] {
    const { connection, survivors } = this.model;
    const texts = outageTexts(connection);
    if (!texts) return this.source.roots();

    const old = connection.kind === 'old' ? this.source.roots().map(faded) : [];
    // An empty tree would show its welcome text, as if the swarm were empty.
    if (!this.namesCause && old.length > 0) return old;

    const first: Row = {
      id: outageRowID,
      kind: 'fact',
      label: this.namesCause ? texts.cause : t('No current data'),
      description: survivors ? survivorsCount(survivors.size) : t('Diagnose'),
      icon: { name: 'error', color: this.namesCause ? colors.bad : colors.off },
      context: survivors ? ' outage unpowered ' : ' outage ',
      folding: 'none',
    };
    return [first, ...old];
  }

  children(row: Row): Row[] {
    const rows = this.source.children(row);
    return this.model.connection.outage ? rows.map(faded) : rows;
  }

  tooltip(row: Row): string {
    if (row.id !== outageRowID) return this.source.tooltip(row);
    return this.model.survivors ? t('Power a manager on.') : t('Swarmscope keeps trying to reach the swarm.');
  }
}
