/**
 * Parses a configuration's additions to the image catalogue. Throws CatalogueError with the position of the mistake.
 */
export { parseCatalogue as readImages } from '../../daemon';
