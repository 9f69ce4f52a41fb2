import type { PageOptions } from '../../views/page-html';
import { pageHtml } from '../../views/page-html';

/** Returns the rollout player's page. Texts arrive later by message, so the markup never contains cluster data. */
export function rolloutHtml(options: PageOptions): string {
  const icon = (path: string) => `<svg viewBox="0 0 16 16" aria-hidden="true"><path d="${path}"/></svg>`;
  const body = `<header>
<h1 id="service"></h1>
<strong id="real" hidden></strong>
<div class="choice" role="group" id="views" data-label="view">
<button type="button" data-view="plan" data-text="plan">Plan</button><button type="button" data-view="past" data-text="past">Last Update</button>
</div>
<select id="updates" data-label="updates" hidden></select>
<button type="button" id="compare" aria-pressed="false" data-text="compare">Compare</button>
<span class="space"></span>
<div class="choice" role="group" id="forms" data-label="form">
<button type="button" data-form="picture" data-text="picture">Picture</button><button type="button" data-form="table" data-text="table">Table</button>
</div>
</header>
<div id="player" role="region" data-label="player">
<button type="button" class="icon" id="play" data-label="play">${icon('M4 2.5 13 8l-9 5.5z')}</button>
<button type="button" class="icon" id="pause" data-label="pause" hidden>${icon('M4 3h3v10H4zM9 3h3v10H9z')}</button>
<input type="range" id="scrubber" min="0" max="1000" value="1000" data-label="scrubber">
<output id="time" for="scrubber"></output>
</div>
<main id="sides"></main>
<p id="gone" role="status" hidden></p>
<footer id="legend"></footer>`;
  return pageHtml('Rollout', body, options);
}
