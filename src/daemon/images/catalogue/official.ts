export { officialImages } from '../../../formats/image-names';
