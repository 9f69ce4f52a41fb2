import type { Theme, ThemeKind } from '../picture/theme';

/** Reads the editor's colours from CSS variables, and blends transparent colours with the background. */
export function readTheme(): Theme {
  const style = getComputedStyle(document.documentElement);
  const { classList } = document.body;
  const kind: ThemeKind = classList.contains('vscode-high-contrast-light')
    ? 'contrast-light'
    : classList.contains('vscode-high-contrast')
      ? 'contrast-dark'
      : classList.contains('vscode-light')
        ? 'light'
        : 'dark';
  const ground = kind === 'light' || kind === 'contrast-light' ? '#ffffff' : '#1f1f1f';
  const read = (fallback: string, ...names: string[]): string => {
    for (const name of names) {
      const value = style.getPropertyValue(`--vscode-${name}`).trim();
      if (value) return toOpaqueHex(value, ground);
    }
    return fallback;
  };
  const text = read(kind === 'light' ? '#3b3b3b' : '#cccccc', 'foreground', 'editor-foreground');
  const border = read(ground, 'contrastBorder', 'widget-border', 'panel-border', 'editorWidget-border');
  return {
    kind,
    background: read(ground, 'editor-background'),
    lane: read(ground, 'sideBar-background', 'editorWidget-background'),
    border,
    text,
    quiet: read(text, 'descriptionForeground'),
    focus: read(text, 'focusBorder'),
    accent: read(text, 'charts-blue', 'textLink-foreground'),
    good: read(text, 'charts-green'),
    warn: read(text, 'editorWarning-foreground', 'charts-yellow'),
    bad: read(text, 'editorError-foreground', 'charts-red'),
    isFaded: classList.contains('outage'),
    font: style.getPropertyValue('--vscode-font-family').trim() || 'sans-serif',
  };
}

let probe: CanvasRenderingContext2D | null | undefined;

/** Converts any CSS colour to `#rrggbb`, blended with a background. */
function toOpaqueHex(colour: string, ground: string): string {
  probe ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true });
  if (!probe) return ground;
  probe.canvas.width = 1;
  probe.canvas.height = 1;
  for (const fill of [ground, colour]) {
    probe.fillStyle = fill;
    probe.fillRect(0, 0, 1, 1);
  }
  const [red = 0, green = 0, blue = 0] = probe.getImageData(0, 0, 1, 1).data;
  return `#${[red, green, blue].map((part) => part.toString(16).padStart(2, '0')).join('')}`;
}
