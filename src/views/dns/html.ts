import type { PageOptions } from '../page-html';
import { pageHtml } from '../page-html';
import type { ClientCache } from './model/client-cache';
import { recordTypes } from './protocol';

const caches: readonly (readonly [ClientCache, string])[] = [
  ['none', 'cacheNone'],
  ['glibc', 'cacheGlibc'],
  ['musl', 'cacheMusl'],
  ['jvm', 'cacheJvm'],
  ['jvm-forever', 'cacheForever'],
  ['ttl', 'cacheTtl'],
];

/** Returns the DNS panel's HTML. Texts arrive by message, so no cluster data enters the markup. */
export function dnsHtml(options: PageOptions): string {
  const body = `<form id="form" aria-labelledby="question-title">
<h1 id="question-title" data-text="question">DNS query</h1>
<label class="wide"><span data-text="from">Ask from</span><select id="from"></select></label>
<label class="wide"><span data-text="name">Name</span><input id="name" list="names" autocomplete="off" spellcheck="false" maxlength="300" data-hint="nameHint"></label>
<datalist id="names"></datalist>
<label><span class="unseen" data-text="type">Type</span><select id="type">${recordTypes.map((type) => `<option>${type}</option>`).join('')}</select></label>
<button class="ask" data-text="ask">Ask</button>
<button type="button" id="watch-toggle" data-text="watch">Watch</button>
<button class="ask" type="button" id="ask-everywhere" data-text="everywhere">Ask from Everywhere</button>
<details id="more"><summary data-text="more">More</summary>
<div>
<span class="many" id="many"><button class="ask" type="button" id="ask-many" data-text="askMany">Ask many times</button><label><span data-text="times">Number of queries</span><input id="times" type="number" min="1" max="1000" value="100"></label></span>
<button type="button" id="copy-dig" data-text="copyDig">Copy as dig</button>
<button type="button" id="open-resolver" data-text="openResolver">Expose to local dig</button>
<label id="cache-label"><span data-text="cache">Client caches</span><select id="cache">${caches.map(([value, text]) => `<option value="${value}" data-text="${text}">${value}</option>`).join('')}</select></label>
</div>
</details>
<span id="busy" hidden><span id="progress"></span><button type="button" id="cancel" data-text="cancel">Cancel</button></span>
<span id="status" role="status"></span>
<span id="spoken" class="unseen" role="status"></span>
</form>
<main>
<div id="result" class="scroll" tabindex="0" role="region" aria-labelledby="answer-title">
<h2 id="answer-title" class="unseen" data-text="answer">Answer</h2>
<p id="failure" class="cause" role="alert" hidden></p>
<div id="start" hidden></div>
<p id="age" hidden><span id="age-text"></span><button type="button" class="small" id="age-again" data-text="again">Ask again</button></p>
<div id="everywhere"></div>
<div id="answered">
<button type="button" id="to-steps" data-text="trace" hidden>Steps of the lookup</button>
<div id="findings"></div>
</div>
<ul id="resolvers" hidden></ul>
<div id="details" hidden>
<p id="note" hidden></p><div id="spread"></div>
<div class="pair">
<div id="trace-column" tabindex="-1"><h2 data-text="trace">Steps of the lookup</h2><ol id="trace"></ol></div>
<div id="dig-column"><h2 data-text="dig">Output in dig’s format</h2><pre id="answer"></pre></div>
</div>
</div>
</div>
<div id="side">
<div class="column" id="watch-column" hidden><h2 id="watch-title"><span data-text="watchTitle">Watched name</span><button type="button" id="watched"></button></h2><div class="scroll" tabindex="0" role="region" aria-labelledby="watch-title"><div role="log" aria-labelledby="watch-title"><ol id="watch"></ol></div><p class="quiet" data-text="watching"></p></div></div>
<div class="column" id="history-column"><h2 id="history-title"><span data-text="history">History</span><button type="button" id="clear" data-text="clear">Clear</button></h2><div class="scroll" tabindex="0" role="region" aria-labelledby="history-title"><ul id="history"></ul></div></div>
</div>
</main>`;
  return pageHtml('DNS', body, options);
}
