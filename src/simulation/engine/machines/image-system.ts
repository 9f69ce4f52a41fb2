import { officialImages } from '../../../formats/image-names';
import { namesDebian } from '../../daemon/images/assumed-image';

/** Returns false if an image's name rules out Alpine. Official images on Alpine have "alpine" in their tags. */
export const mayBeAlpine = (image: string): boolean =>
  image.includes('alpine') || !(officialImages.has(image.replace(/[:@].*/, '')) || namesDebian(image));
