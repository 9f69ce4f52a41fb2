import type { PageOptions } from '../page-html';
import { pageHtml } from '../page-html';

/** Returns an icon button. Its label serves screen readers and the tooltip. */
const icon = (id: string, text: string, path: string, more = ''): string =>
  `<button type="button" id="${id}" class="icon" data-label="${text}"${more}><svg viewBox="0 0 16 16" aria-hidden="true"><path d="${path}"/></svg></button>`;

const drawings = {
  funnel: 'M1.5 2h13v1.6L9.6 9v5l-3.2-1.6V9L1.5 3.6zm2 1.3L7.7 8v3.6l.6.3V8l4.2-4.7z',
  smaller: 'M3 7.4h10v1.2H3z',
  larger: 'M7.4 3h1.2v4.4H13v1.2H8.6V13H7.4V8.6H3V7.4h4.4z',
  fit: 'M2 2h4v1.2H3.2V6H2zm8 0h4v4h-1.2V3.2H10zM2 10h1.2v2.8H6V14H2zm10.8 0H14v4h-4v-1.2h2.8zM5 5h6v6H5zm1.2 1.2v3.6h3.6V6.2z',
  save: 'M7.4 2h1.2v6.7l2.4-2.4.8.9L8 11 4.2 7.2l.8-.9 2.4 2.4zM3 12.8h10V14H3z',
  close: 'M4 3.2l4 4 4-4 .8.8-4 4 4 4-.8.8-4-4-4 4-.8-.8 4-4-4-4z',
};

/** Returns the topology's HTML. Texts arrive by message, so no cluster data enters the markup. */
export function topologyHtml(options: PageOptions): string {
  const body = `<header>
<h1 class="unseen" data-text="title">Map</h1>
<div class="choice" role="group" id="sources" data-label="source" hidden>
<button type="button" data-source="swarm" data-text="sourceSwarm">Swarm</button><button type="button" data-source="files" data-text="sourceFiles">Files</button>
</div>
<div class="choice" role="group" id="views" data-label="view">
<button type="button" data-view="connections" data-text="viewServices">Services</button><button type="button" data-view="nodes" data-text="viewNodes">Nodes</button><button type="button" data-view="networks" data-text="viewNetworks">Networks</button><button type="button" data-view="table" data-text="viewTable">Table</button>
</div>
<div class="choice" role="group" id="map-scopes" data-label="scope" hidden></div>
<div class="find" role="search">
<input id="find" type="search" maxlength="200" autocomplete="off" spellcheck="false" data-label="find" data-hint="findHint">
<span id="found" role="status"></span>
${icon('only', 'only', drawings.funnel, ' aria-pressed="false"')}
</div>
<button type="button" id="trouble" aria-pressed="false" hidden></button>
<span class="space"></span>
<button type="button" id="trace-open" aria-expanded="false" aria-controls="trace" data-text="trace">Trace</button>
<div class="choice" role="group" id="sizes" data-label="size">
${icon('smaller', 'smaller', drawings.smaller)}${icon('larger', 'larger', drawings.larger)}${icon('fit', 'fit', drawings.fit)}
</div>
${icon('save', 'save', drawings.save, ' popovertarget="formats"')}
<div id="formats" popover role="group" data-label="save">
<button type="button" id="svg" popovertarget="formats" data-text="saveSvg">SVG</button><button type="button" id="png" popovertarget="formats" data-text="savePng">PNG</button>
</div>
</header>
<form id="trace" hidden aria-labelledby="trace-open">
<label><span data-text="traceFrom">From</span><select id="trace-from"></select></label>
<label class="wide"><span data-text="traceWhat">Name or URL</span><input id="trace-what" maxlength="300" autocomplete="off" spellcheck="false" data-hint="traceHint"></label>
<button class="primary" data-text="traceGo">Trace</button>
</form>
<div id="map-offer"></div>
<main>
<p id="help" class="unseen" data-text="help"></p>
<p id="empty" hidden><span></span><button type="button" class="primary" hidden></button></p>
<div id="stage" role="group" data-label="title" aria-describedby="help"><div id="ground"><canvas id="canvas" aria-hidden="true"></canvas></div></div>
<p id="map-help" hidden data-text="mapHelp"></p>
<div id="map" role="group" data-label="viewConnections" aria-describedby="map-help" hidden></div>
<div id="tables" hidden></div>
<aside id="details" hidden aria-labelledby="details-title">
<header><div><p id="details-kind"></p><h2 id="details-title"></h2></div>${icon('details-close', 'close', drawings.close)}</header>
<div id="details-actions"></div>
<div id="details-map"></div>
<dl id="details-facts"></dl>
<ol id="details-stops"></ol>
</aside>
<section id="map-problems" aria-labelledby="map-problems-title" hidden><h2 id="map-problems-title"></h2><ul></ul><button type="button" class="link" hidden></button></section>
<div id="drops" hidden aria-hidden="true"></div>
</main>
<section id="map-bar" data-label="result" hidden>
<p id="map-empty" role="status"></p>
<div id="map-legend" role="group" data-label="legend"><span id="map-engine"></span></div>
<div id="map-note" role="status" hidden></div>
</section>
<footer><strong id="real" hidden></strong><span id="counts"></span><span id="story" role="status"></span></footer>
<div id="tip" hidden aria-hidden="true"></div>
<div id="ghost" hidden aria-hidden="true"></div>`;
  return pageHtml('Map', body, options);
}
