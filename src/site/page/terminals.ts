import { FitAddon } from '@xterm/addon-fit';
import type { ITheme } from '@xterm/xterm';
import { Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import { element, make } from '../../views/webview/dom';
import type { Size } from '../protocol';

export interface TerminalsOptions {
  readonly opened: (node: string, size: Size) => void;
  readonly typed: (node: string, text: string) => void;
}

interface Screen {
  readonly tab: HTMLButtonElement;
  readonly panel: HTMLElement;
  readonly terminal: Terminal;
  readonly fit: FitAddon;
}

const light = matchMedia('(prefers-color-scheme: light)');

function theme(): ITheme {
  const style = getComputedStyle(document.documentElement);
  const colour = (name: string): string => style.getPropertyValue(`--vscode-${name}`).trim();
  return {
    background: colour('panel-background'),
    foreground: colour('foreground'),
    cursor: colour('foreground'),
    selectionBackground: colour('inputOption-activeBackground'),
  };
}

/** A terminal tab for each node. Its screen is created when it is first shown. */
export class Terminals {
  readonly #options: TerminalsOptions;
  readonly #tabs = element('tabs');
  readonly #screens = element('screens');
  readonly #open = new Map<string, Screen>();
  #current = '';

  constructor(options: TerminalsOptions) {
    this.#options = options;
    this.#tabs.addEventListener('keydown', (event) => this.#move(event));
    light.addEventListener('change', () => {
      for (const { terminal } of this.#open.values()) terminal.options.theme = theme();
    });
    new ResizeObserver(() => this.#fit()).observe(this.#screens);
  }

  setNodes(names: readonly string[]): void {
    const tabs = names.map((node, index) => {
      const known = this.#tabs.querySelector<HTMLButtonElement>(`[data-node="${CSS.escape(node)}"]`);
      const tab = known ?? this.#tab(node);
      tab.id = `tab-${index}`;
      return tab;
    });
    this.#tabs.replaceChildren(...tabs);
    for (const [node, { panel, terminal }] of this.#open) {
      if (names.includes(node)) continue;
      this.#open.delete(node);
      terminal.dispose();
      panel.remove();
    }
    const [first] = names;
    if (first !== undefined && !names.includes(this.#current)) this.show(first);
  }

  show(node: string): void {
    this.#current = node;
    for (const tab of this.#tabs.querySelectorAll<HTMLButtonElement>('button')) {
      const isShown = tab.dataset.node === node;
      tab.setAttribute('aria-selected', String(isShown));
      tab.tabIndex = isShown ? 0 : -1;
    }
    for (const { panel } of this.#open.values()) panel.hidden = true;
    const screen = this.#open.get(node) ?? this.#screen(node);
    if (!screen) return;
    screen.panel.hidden = false;
    this.#fit();
  }

  focus(): void {
    this.#open.get(this.#current)?.terminal.focus();
  }

  /** Shows the first node's terminal, and returns the node's name. */
  showFirst(): string {
    const { node = '' } = this.#tabs.querySelector('button')?.dataset ?? {};
    this.show(node);
    return node;
  }

  write(node: string, text: string): void {
    this.#open.get(node)?.terminal.write(text);
  }

  #tab(node: string): HTMLButtonElement {
    const tab = make('button', '', node);
    tab.type = 'button';
    tab.dataset.node = node;
    tab.setAttribute('role', 'tab');
    tab.setAttribute('aria-selected', 'false');
    tab.addEventListener('click', () => {
      this.show(node);
      this.focus();
    });
    return tab;
  }

  #screen(node: string): Screen | undefined {
    const tab = this.#tabs.querySelector<HTMLButtonElement>(`[data-node="${CSS.escape(node)}"]`);
    if (!tab) return undefined;
    const panel = make('div', 'screen');
    panel.id = `screen-${this.#open.size}-${Date.now()}`;
    panel.setAttribute('role', 'tabpanel');
    panel.setAttribute('aria-labelledby', tab.id);
    tab.setAttribute('aria-controls', panel.id);
    this.#screens.append(panel);
    const style = getComputedStyle(document.documentElement);
    const terminal = new Terminal({
      fontFamily: style.getPropertyValue('--vscode-editor-font-family'),
      fontSize: 13,
      theme: theme(),
      minimumContrastRatio: 4.5,
      scrollback: 5_000,
      screenReaderMode: true,
    });
    const fit = new FitAddon();
    terminal.loadAddon(fit);
    terminal.open(panel);
    terminal.onData((text) => this.#options.typed(node, text));
    terminal.onResize(({ cols: columns, rows }) => this.#options.opened(node, { columns, rows }));
    // F6 leaves the terminal. All other keys go to the shell.
    terminal.attachCustomKeyEventHandler(({ key }) => key !== 'F6');
    const screen = { tab, panel, terminal, fit };
    this.#open.set(node, screen);
    fit.fit();
    this.#options.opened(node, { columns: terminal.cols, rows: terminal.rows });
    return screen;
  }

  #fit(): void {
    const screen = this.#open.get(this.#current);
    if (screen && screen.panel.clientHeight > 0) screen.fit.fit();
  }

  #move(event: KeyboardEvent): void {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step === undefined) return;
    const tabs = [...this.#tabs.querySelectorAll<HTMLButtonElement>('button')];
    const next = tabs[(tabs.findIndex((tab) => tab.dataset.node === this.#current) + step + tabs.length) % tabs.length];
    if (next?.dataset.node) this.show(next.dataset.node);
    next?.focus();
    event.preventDefault();
  }
}
