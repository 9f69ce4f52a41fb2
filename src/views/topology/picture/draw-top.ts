import type { Pill, Rail } from './arrangement';
import { serviceColors } from './draw-tasks';
import type { Emphasis } from './emphasis';
import type { Pen } from './pen';
import type { Scene } from './scene';
import { isContrast, mixColours } from './theme';

/** Draws the line between the cluster and the outside, with the published ports on it. */
export function drawEdge(scene: Scene, pen: Pen, emphasis: Emphasis): void {
  const { arrangement, theme, say } = scene;
  const { edge, ports, morePorts, width } = arrangement;
  if (edge === 0) return;
  const start = ports[0]?.x ?? 0;
  pen.text(say('publishedPorts'), 14, edge, start - 26, { color: theme.quiet });
  pen.line(
    [
      [start - 8, edge + 0.5],
      [width - 14, edge + 0.5],
    ],
    { stroke: theme.quiet, dash: true },
  );
  for (const port of ports) {
    drawPill(scene, pen, port, true, emphasis.service(port.service));
  }
  pen.setOpacity(1);
  const last = ports.at(-1);
  if (morePorts > 0 && last) drawMoreCount(scene, pen, last, say('more', morePorts));
}

/** Draws a network: its name, and a line with its services and their addresses. */
export function drawRail(scene: Scene, pen: Pen, rail: Rail, emphasis: Emphasis): void {
  const { graph, theme, say, selected, hovered, targets } = scene;
  const { x, y, width, height, network, pills, line, step } = rail;
  const look = graph.networks.get(network);
  const middle = y + step / 2;
  pen.setOpacity(emphasis.network(network));
  if (network !== 0 && (targets?.has(network) || hovered === network || selected === network)) {
    pen.box(x - 6, y + 2, width + 12, height - 4, {
      fill: isContrast(theme)
        ? undefined
        : mixColours(theme.focus, theme.background, !targets?.has(network) ? 0.1 : hovered === network ? 0.4 : 0.18),
      stroke: targets?.has(network) || selected === network || isContrast(theme) ? theme.focus : undefined,
      dash: (targets?.has(network) ?? false) && hovered !== network,
      radius: 5,
    });
  }
  const name = look ? graph.networkLabel(look) : say('noNetwork');
  if (look?.encrypted) pen.shape('lock', x + 6, middle - 1, 10, theme.quiet);
  const inset = look?.encrypted ? 15 : 0;
  const detail = look && step > 32 ? look.subnet : '';
  pen.text(name, x + inset, detail ? middle - 7 : middle, line - x - inset - 6, {
    color: look ? theme.text : theme.quiet,
    bold: look !== undefined,
  });
  if (detail) pen.text(detail, x + inset, middle + 8, line - x - inset - 6, { color: theme.quiet, size: 10.5 });
  pen.line(
    [
      [line, middle + 0.5],
      [x + width, middle + 0.5],
    ],
    {
      stroke: look ? mixColours(theme.quiet, theme.background, 0.75) : theme.border,
      line: look ? 2 : 1,
      dash: look === undefined,
    },
  );
  for (const pill of pills) {
    drawPill(scene, pen, pill, false, Math.min(emphasis.service(pill.service), emphasis.network(network)));
  }
  pen.setOpacity(1);
  const last = pills.at(-1);
  if (rail.more > 0 && last) drawMoreCount(scene, pen, last, say('more', rail.more));
}

/** Draws the number of networks that don't fit. */
export function drawMoreRails({ arrangement, theme, say }: Scene, pen: Pen): void {
  const { moreRails, rails } = arrangement;
  const last = rails.at(-1);
  if (moreRails === 0 || !last) return;
  pen.text(say('moreNetworks', moreRails), last.x, last.y + last.height + 7, last.width, {
    color: theme.quiet,
    size: 11,
  });
}

function drawMoreCount({ theme }: Scene, pen: Pen, { x, y, width, height }: Pill, text: string): void {
  pen.box(x + width + 4, y + 3, 10 + text.length * 7, height - 6, { fill: theme.background });
  pen.text(text, x + width + 8, y + height / 2, 40, { color: theme.quiet, size: 11 });
}

/** Draws a service's label, with an address or port. */
export function drawPill(scene: Scene, pen: Pen, pill: Pill, port: boolean, alpha = 1): void {
  const { theme, selected, hovered } = scene;
  const { x, y, width, height, service, text, detail } = pill;
  if (alpha < 1) {
    // Paint an opaque background, so that the network's line doesn't show through a faded label.
    pen.setOpacity(1);
    pen.box(x, y, width, height, { fill: theme.background, radius: port ? 4 : height / 2 });
  }
  pen.setOpacity(alpha);
  const [main, second] = serviceColors(scene, service);
  const marked = service === selected;
  const isSick = scene.graph.isSick(service);
  const border = isSick ? theme.bad : isContrast(theme) ? theme.text : mixColours(main, theme.background, 0.6);
  pen.box(x + 0.5, y + 0.5, width - 1, height - 1, {
    fill: isContrast(theme)
      ? theme.background
      : mixColours(isSick ? theme.bad : main, theme.background, isSick ? 0.24 : 0.16),
    stroke: marked ? theme.focus : hovered === service ? theme.text : border,
    line: marked || isSick ? 2 : 1,
    radius: port ? 4 : height / 2,
  });
  const middle = y + height / 2;
  if (isSick) pen.shape('warning', x + 12, middle, 11, theme.bad);
  else pen.box(x + 8, middle - 4, 8, 8, { fill: main, radius: port ? 0 : 4 });
  if (second !== main && !isSick) pen.box(x + 8, middle, 8, 4, { fill: second, radius: 2 });
  const room = width - 28;
  pen.text(text, x + 20, middle, room, { color: theme.text, bold: port });
  if (detail) pen.text(detail, x + width - 10, middle, room, { color: theme.quiet, size: 10.5, align: 'right' });
}
