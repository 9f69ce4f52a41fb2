// Draws the tags of a box's networks.
import type { Pen } from '../picture/pen';
import { isContrast } from '../picture/theme';
import type { MapScene } from './draw-map';
import type { FoldedBox } from './fold';
import { networkID } from './networks';
import type { PlacedBox } from './place';
import { placeTags, tagFont, tagHeight, tagRowHeight } from './sizes';

/** A tag is a target for the mouse. The keyboard reaches a network through the box's details. */
export function drawNetworkTags(scene: MapScene, pen: Pen, box: FoldedBox, place: PlacedBox, opacity: number): void {
  const { theme, say, measure, selected } = scene;
  const y = place.y + place.height - tagRowHeight - 2;

  if (box.networks?.length === 0) {
    const style = { ...tagFont, color: theme.quiet, align: 'center' } as const;
    pen.text(say('withoutNetwork'), place.x + place.width / 2, y + tagHeight / 2, place.width, style);
  }

  for (const { name, label, left, width } of placeTags(box, measure)) {
    const x = place.x + left;
    const isSelected = name !== undefined && networkID(name) === selected;
    const colour = isSelected ? theme.focus : theme.text;

    const draw = () => {
      pen.setOpacity(opacity);
      pen.box(x, y, width, tagHeight, { fill: theme.background, radius: 4 });
      pen.setOpacity(isSelected || isContrast(theme) ? opacity : opacity * 0.35);
      pen.box(x, y, width, tagHeight, { stroke: colour, radius: 4, line: isSelected ? 2 : 1 });
      pen.setOpacity(opacity);
      pen.text(label, x + width / 2, y + tagHeight / 2, width, { ...tagFont, color: theme.text, align: 'center' });
    };

    // The tag for the remaining networks selects its box, whose details list them all.
    const id = name === undefined ? box.id : networkID(name);
    const title = name === undefined ? box.networks?.map((tag) => tag.name).join(', ') : say('networkTag', name);
    pen.group({ kind: 'network', title: title ?? '', data: { id, of: box.name } }, draw);
  }
}
