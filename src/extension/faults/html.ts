import type { PageOptions } from '../../views/page-html';
import { pageHtml } from '../../views/page-html';

/** Returns the page of guided experiments. Texts arrive later by message, so the markup never contains cluster data. */
export function experimentsHtml(options: PageOptions): string {
  const body = `<header>
<h1 data-text="title">Guided Experiments</h1>
<span class="space"></span>
<span id="time" role="status"></span>
<button type="button" id="faster" data-text="faster" hidden></button>
<button type="button" id="chaos" data-text="chaos"></button>
</header>
<main>
<nav id="offers" data-label="choose"></nav>
<section id="experiment" aria-labelledby="name">
<h2 id="name"></h2>
<p id="does"></p>
<h3 data-text="watch"></h3>
<p id="watch"></p>
<div class="buttons"><button type="button" class="primary" id="break"></button><button type="button" id="heal" data-text="heal" hidden></button></div>
<p id="refusal" role="alert" hidden></p>
<div id="result" hidden>
<p id="about"></p>
<h3 data-text="expected"></h3>
<ul id="outcomes" role="list" aria-live="polite"></ul>
<p id="healed" data-text="healed" hidden></p>
</div>
</section>
</main>`;
  return pageHtml('Guided Experiments', body, options);
}
