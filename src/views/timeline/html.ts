import { speeds } from '../model/status';
import type { PageOptions } from '../page-html';
import { pageHtml } from '../page-html';

/** Returns the timeline's HTML. Texts arrive by message, so no cluster data enters the markup. */
export function timelineHtml(options: PageOptions): string {
  const icon = (path: string) => `<svg viewBox="0 0 16 16" aria-hidden="true"><path d="${path}"/></svg>`;
  const body = `<header>
<div role="toolbar" class="group" data-label="title">
<button type="button" class="icon" id="previous" data-label="previous">${icon('M4 3h1.5v10H4zM13 3v10L6 8z')}</button>
<button type="button" class="icon" id="play" data-label="play">${icon('M4 2.5 13 8l-9 5.5z')}</button>
<button type="button" class="icon" id="pause" data-label="pause" hidden>${icon('M4 3h3v10H4zM9 3h3v10H9z')}</button>
<button type="button" class="icon" id="next" data-label="next">${icon('M3 3l7 5-7 5zM10.5 3H12v10h-1.500z')}</button>
<select id="speed" data-label="speed">${speeds.map((speed) => `<option value="${speed}" data-text="speed${speed}">${speed}</option>`).join('')}</select>
</div>
<div id="clock"><time id="time"></time><span id="where" role="status"></span></div>
<div class="group" id="travel" hidden>
<button type="button" class="primary" id="now" data-text="backToNow">Back to Now</button>
<button type="button" id="fork" data-text="fork">Continue from Here</button>
</div>
<div class="group end">
<select id="branches" data-label="branches" hidden></select>
<button type="button" id="share" data-text="share">Share …</button>
</div>
</header>
<main>
<div id="axis" role="slider" tabindex="0" data-label="scrubber" aria-valuemin="0" aria-valuemax="1000" aria-valuenow="1000">
<svg id="bars" preserveAspectRatio="none" aria-hidden="true"></svg>
<div id="scale" aria-hidden="true"></div>
<svg id="head" aria-hidden="true"><line y1="0" y2="100%"/><path d="M-5 0H5V5L0 10L-5 5Z"/></svg>
<div id="hint" hidden></div>
</div>
<div class="bar"><h2 id="events-title"><span data-text="events">Events</span> <span id="only"></span></h2>
<button type="button" id="all" data-text="all" hidden>Show All</button>
<label><input type="checkbox" id="detail"><span data-text="detail">Detailed events</span></label><span id="status" role="status"></span></div>
<div class="scroll" tabindex="0" role="region" aria-labelledby="events-title">
<table><thead><tr><th data-text="time">Time</th><th data-text="who">Who</th><th data-text="what">What</th><th data-text="why">Why</th></tr></thead><tbody id="events"></tbody></table>
<p id="nothing" data-text="nothing" hidden></p>
</div>
</main>`;
  return pageHtml('Timeline', body, options);
}
