import { make, say } from '../../../views/webview/dom';
import type { RolloutChart } from '../model/rollout-chart';
import { duration } from '../model/time';

export function chartTable({ rows }: RolloutChart): HTMLElement {
  const region = make('div', 'table');
  region.tabIndex = 0;
  region.setAttribute('role', 'group'); // Use the ARIA role `group`, not a landmark, because two tables may be shown side by side.
  region.setAttribute('aria-label', say('table'));
  const table = make('table');
  const head = make('tr');
  for (const name of ['slot', 'task', 'image', 'node', 'course']) {
    const cell = make('th', '', say(name));
    cell.scope = 'col';
    head.append(cell);
  }
  const body = make('tbody');
  for (const { slot, bars } of rows) {
    for (const bar of bars) {
      const line = make('tr');
      const progress = bar.spans.map(({ phase, from }) => `${duration(from)} ${say(phase)}`);
      if (bar.failed !== undefined) progress.push(`${duration(bar.failed)} ${say('failed')}`);
      else if (bar.spans.length > 0 && bar.spans.at(-1)!.phase === 'stops')
        progress.push(duration(bar.spans.at(-1)!.until));
      const texts = [slot, say(bar.fresh ? 'fresh' : 'old'), bar.image, bar.node, progress.join(' → ')];
      line.append(...texts.map((text) => make('td', '', text)));
      body.append(line);
    }
  }
  const top = make('thead');
  top.append(head);
  table.append(top, body);
  region.append(table);
  return region;
}
