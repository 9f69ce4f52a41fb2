// Draws a map for a page without scripts.
import type { ConnectionMap } from '../../../trials/connections/map/connection-map';
import { fillMessagePlaceholders } from '../../model/l10n';
import type { Theme } from '../picture/theme';
import type { Say } from './fold';
import type { MapLayout } from './layout';
import { mapPicture, pictureSvg } from './map-picture';
import { mapStrings } from './map-strings';
import { estimateWidth } from './sizes';

/** The page doesn't know its theme, so the browser fills in the colours. */
const theme: Theme = {
  kind: 'light',
  background: 'var(--vscode-editor-background)',
  lane: 'var(--vscode-sideBar-background)',
  border: 'var(--vscode-panel-border)',
  text: 'var(--vscode-foreground)',
  quiet: 'var(--vscode-descriptionForeground)',
  focus: 'var(--vscode-focusBorder)',
  accent: 'var(--vscode-charts-blue)',
  good: 'var(--vscode-charts-green)',
  warn: 'var(--vscode-editorWarning-foreground)',
  bad: 'var(--vscode-editorError-foreground)',
  font: 'inherit',
};

export function staticMapSvg(map: ConnectionMap, layout: MapLayout): string {
  const strings = mapStrings();
  const say: Say = (name, ...values) => fillMessagePlaceholders(strings[name] ?? name, ...values);

  const picture = mapPicture({ map, layout, theme, say, measure: estimateWidth });
  return pictureSvg(picture, say('viewConnections'), theme.font);
}
