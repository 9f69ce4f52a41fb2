// Adds a background and a legend to a map, for a picture that stands alone.
import { arrowStatuses } from '../../../trials/connections/map/connection-map';
import type { Pen } from '../picture/pen';
import { SvgPen } from '../picture/svg-pen';
import type { MapScene } from './draw-map';
import { drawMap, drawSample, sampleWidth } from './draw-map';
import type { Size } from './sizes';
import { labelFont } from './sizes';

export interface MapPicture extends Size {
  draw(pen: Pen): void;
}

const lineHeight = 22;
const indent = 14;

export function mapPicture(scene: MapScene, note = ''): MapPicture {
  const { map, layout, theme, say, measure } = scene;
  const present = new Set(map.arrows.filter(({ change }) => change !== 'lost').map(({ status }) => status));

  let end = indent;
  const legend = arrowStatuses
    .filter((status) => present.has(status))
    .map((status) => {
      const x = end;
      end += sampleWidth + measure(say(status), labelFont) + 20;
      return { status, x };
    });

  const width = Math.ceil(Math.max(layout.width, end, measure(note, labelFont) + 2 * indent));
  const height = layout.height + lineHeight * (note ? 2 : 1);
  const y = layout.height + 6;
  const style = { ...labelFont, color: theme.quiet };

  const draw = (pen: Pen) => {
    pen.box(0, 0, width, height, { fill: theme.background });
    drawMap(scene, pen);

    for (const { status, x } of legend) {
      drawSample(pen, theme, status, { x, y });
      pen.text(say(status), x + sampleWidth + 3, y, width, style);
    }
    pen.text(note, indent, y + lineHeight, width, style);
  };

  return { width, height, draw };
}

export function pictureSvg({ width, height, draw }: MapPicture, title: string, font: string): string {
  const pen = new SvgPen((text) => text);
  draw(pen);
  return pen.finish(width, height, title, font);
}
