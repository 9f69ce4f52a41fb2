/** Provides VS Code's webview API to a view in an iframe, and connects it to the worker. */
import type { FromView, ToView } from '../protocol';
import './theme.css';

const light = matchMedia('(prefers-color-scheme: light)');

function applyTheme(): void {
  document.body.classList.toggle('vscode-light', light.matches);
  document.body.classList.toggle('vscode-dark', !light.matches);
}
light.addEventListener('change', applyTheme);
applyTheme();

/** Messages that the view sent before the worker's port arrived. */
const queued: FromView[] = [];
let port: MessagePort | undefined;
let state: unknown;

window.addEventListener('message', (event) => {
  // Block every message from another window. The view gets only the worker's messages, which are re-dispatched below
  // without a source.
  if (event.source === null) return;
  event.stopImmediatePropagation();
  const [given] = event.ports;
  if (!given || event.source !== parent || event.origin !== location.origin) return;
  port = given;
  port.onmessage = ({ data }: MessageEvent<ToView>) => window.dispatchEvent(new MessageEvent('message', { data }));
  for (const message of queued.splice(0)) port.postMessage(message);
});

document.addEventListener('keydown', (event) => {
  if (event.key !== 'F6') return;
  event.preventDefault();
  parent.postMessage({ leave: event.shiftKey ? -1 : 1 }, location.origin);
});

Object.assign(globalThis, {
  acquireVsCodeApi: () => ({
    postMessage(message: FromView) {
      if (port) port.postMessage(message);
      else queued.push(message);
    },
    getState: () => state,
    setState(next: unknown) {
      state = next;
    },
  }),
});
