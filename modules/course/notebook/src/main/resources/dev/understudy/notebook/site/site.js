// Checks answers, searches, copies code, and keeps the contents in step. Every page can be read without it.
const NUMBER = /^-?\d*\.?\d+(e-?\d{1,3})?$/;
const MAX_RESULTS = 50;
const PART_OF_SECTION = '.spoiler, .in-fold'; // entries of the search whose links open a fold

/** An answer without what does not matter, by the rules of Quiz.check. */
function plain(answer) {
  const text = String(answer).toLowerCase().replace(/[\s?]/g, '').replace(/[.!]$/, '');
  const hasDecimalComma = /^-?\d+,\d+$/.test(text) && !/^-?[1-9]\d{0,2},\d{3}$/.test(text);
  return text.replaceAll(',', hasDecimalComma ? '.' : '').replace(/^yes$/, 'true').replace(/^no$/, 'false');
}

/** Whether the answer in a form is right, or a sentence if it is no answer yet. */
function judge(form) {
  if (!form.dataset.right) return form.querySelector(':checked')?.hasAttribute('data-is-right') ?? 'Choose an answer.';
  const given = plain(form.querySelector('input').value);
  const right = JSON.parse(form.dataset.right);
  if (!given) return 'Type an answer.';
  if (typeof right === 'number' && !NUMBER.test(given)) return 'Answer with a number in digits, without a unit.';
  // Quiz.check calculates in decimal, so that 3.1 is within 0.1 of 3.
  const isClose = (one) => Math.abs(given - one) <= Number(form.dataset.within) + Math.abs(one) * 1e-14;
  return [right].flat().map(plain).some((one) => (NUMBER.test(given) && NUMBER.test(one) ? isClose(one) : given === one));
}

for (const form of document.querySelectorAll('.question')) {
  const output = form.querySelector('output');
  const check = (event) => {
    event.preventDefault();
    const verdict = judge(form);
    output.className = { true: 'right', false: 'wrong' }[verdict] ?? '';
    output.value = { true: `Right. ${form.querySelector('.because').textContent}`, false: `Not yet. ${form.dataset.hint}` }[verdict] ?? verdict;
  };
  form.querySelector('button')?.removeAttribute('hidden');
  form.addEventListener('submit', check);
  form.addEventListener('input', (event) => (event.target.type === 'radio' ? check(event) : output.replaceChildren()));
}

addEventListener('message', ({ source, data }) => {
  const frame = [...document.querySelectorAll('iframe')].find((one) => one.contentWindow === source);
  if (frame && data.playgroundHeight) frame.style.height = `${data.playgroundHeight}px`;
});

const side = document.querySelector('.side');
const wide = matchMedia('(min-width: 60rem)');
const showContents = () => (side.querySelector('details').open = wide.matches);
showContents();
wide.addEventListener('change', showContents);
side.addEventListener('click', ({ target }) => target.closest('a') && showContents());
side.querySelector('details').addEventListener('toggle', () => {
  const top = side.querySelector('[aria-current=page]')?.offsetTop;
  if (wide.matches && top) side.scrollTop = top - innerHeight / 3;
});

const places = [...side.querySelectorAll('[href^="#"]')].map((link) => [link, document.getElementById(link.getAttribute('href').slice(1))]);
addEventListener('scroll', () => {
  const here = places.findLast(([, heading]) => heading?.getBoundingClientRect().top < innerHeight / 3)?.[0];
  for (const [link] of places) link.ariaCurrent = link === here ? 'location' : null;
});

// Only a block that scrolls needs to be a stop of the Tab key.
const blocks = new ResizeObserver((changes) => {
  const scrolls = changes.map(({ target }) => target.scrollWidth > target.clientWidth);
  changes.forEach(({ target }, i) => (scrolls[i] ? target.setAttribute('tabindex', 0) : target.removeAttribute('tabindex')));
});
document.querySelectorAll('main :is(pre, table)').forEach((block) => blocks.observe(block));

// A page from a server without TLS has no clipboard.
for (const block of navigator.clipboard ? document.querySelectorAll('.source, pre:has(> code):not(.source *, .output *)') : []) {
  const button = Object.assign(document.createElement('button'), { className: 'copy', textContent: 'Copy', ariaLive: 'polite' });
  const say = (text) => () => (button.textContent = text);
  const parts = block.querySelectorAll('.folded, code:not(.folded *)');
  const code = () => [...parts].map((part) => part.textContent.trimEnd()).join('\n\n'); // with folded imports
  button.onclick = () => navigator.clipboard.writeText(code()).then(say('Copied'), say('The browser refused to copy'));
  button.onblur = say('Copy');
  block.before(button);
}

const answers = [...document.querySelectorAll('.answer, .fold, .cell .question > details')];
if (answers.some((answer) => !answer.open)) {
  const button = Object.assign(document.createElement('button'), { textContent: 'Open all answers' });
  let opens = false;
  button.onclick = () => {
    opens = !opens;
    answers.forEach((answer) => (answer.open = opens));
    button.textContent = `${opens ? 'Close' : 'Open'} all answers`;
  };
  document.querySelector('.facts')?.append(button);
}
addEventListener('beforeprint', () => {
  const closed = answers.filter((answer) => !answer.open);
  closed.forEach((answer) => (answer.open = true));
  addEventListener('afterprint', () => closed.forEach((answer) => (answer.open = false)), { once: true });
});
// A PDF leaves this machine, so it must not link to the files on it.
addEventListener('beforeprint', () => {
  for (const link of document.querySelectorAll('a[href]:not([href^="#"])')) {
    if (link.protocol !== 'file:' && !['localhost', '127.0.0.1'].includes(link.hostname)) continue;
    const href = link.removeAttributeNode(link.attributes.href);
    addEventListener('afterprint', () => link.setAttributeNode(href), { once: true });
  }
});

const FILLERS = /^(a|an|the|of|in|to|is|are|and|or|vs|do|does|what|how|why)$/;
/** What British and American spelling write differently, and a property as a noun and as an adjective. */
const SPELLINGS = [
  [/([iy])[sz](?=e|a|ing)/g, '$1[sz]'], [/(?<=\w{3})ou?r/g, 'ou?r'], [/en[cs]e/g, 'en[cs]e'], [/(?<=\w\w)t(re|er)$/, 't(?:re|er)'],
  [/ell?(?=ed|ing)/g, 'ell?'], [/gr[ae]y/g, 'gr[ae]y'], [/dge?ment/g, 'dge?ment'], [/(?<=\w{3})og(ue)?$/, 'og(?:ue)?'],
  [/(?<=.{3})ab(le|ility)$/, 'ab(?:le|ility)'],
];

/** The pattern of a word: in either spelling, and also in the singular. */
function pattern(word) {
  const stem = word.replace(/(?<=\w{3})ies$/, '').replace(/(?<=\w\w[^sui])s$/, '').replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return SPELLINGS.reduce((text, [one, both]) => text.replace(one, both), stem);
}

/** The patterns of the words, and last that of the phrase, whose words may be joined by a hyphen or by nothing. */
function terms(query) {
  const all = query.toLowerCase().match(/[^\s"?,-]+/g) ?? [];
  const telling = all.filter((word) => !FILLERS.test(word));
  const words = (telling.length ? telling : all).map(pattern);
  return [...words, all.map(pattern).join('[\\s,-]*')]
    .map((source) => ({ part: new RegExp(source, 'i'), whole: new RegExp(`\\b${source}(?:e?s)?\\b`, 'gi') }));
}

/** Each word must occur. It counts most in a title or a lesson's subjects, and more if it is a whole word. A class named after a subject follows its lesson. */
function score({ entry, title, text }, wanted) {
  if (!wanted.slice(0, -1).every(({ part }) => part.test(title) || part.test(text))) return 0;
  const isPart = entry.matches(PART_OF_SECTION);
  const weight = ({ part, whole }) => Math.log(1 + (text.match(whole)?.length ?? 0))
    + (isPart ? 0 : Number(part.test(title)) + (title.match(whole) ? 3 + 3 * entry.matches('.whole') : 0));
  const isTitle = !isPart && !entry.matches('.class') && !entry.firstChild.textContent.replace(wanted.at(-1).whole, '');
  return wanted.reduce((sum, term) => sum + weight(term), isTitle ? 20 : 1) + (entry.matches('.term') ? termScore(title, wanted) : 0);
}

/** The glossary comes first: the row that defines the very term, and then those whose terms have all its words. */
function termScore(names, wanted) {
  if ([names, ...names.split(', ')].some((name) => !name.replace(wanted.at(-1).whole, ''))) return 200;
  return wanted.slice(0, -1).every(({ whole }) => names.match(whole)) ? 100 : 0;
}

function result({ entry, text }, wanted) {
  const item = Object.assign(entry.cloneNode(true), { hidden: false });
  const excerpt = item.lastElementChild;
  const found = [wanted.at(-1), ...wanted].map(({ part }) => part.exec(text)).find(Boolean);
  if (found && !item.matches('.spoiler')) {
    const end = found.index + found[0].length;
    const mark = Object.assign(document.createElement('mark'), { textContent: found[0] });
    excerpt.replaceChildren('…', text.slice(Math.max(0, found.index - 70), found.index), mark, text.slice(end, end + 110), '…');
    excerpt.hidden = false;
  }
  if (item.matches('.term')) Object.assign(excerpt, { textContent: text, hidden: false });
  return item;
}

const field = document.querySelector('input#words');
if (field) {
  const sections = document.getElementById('sections');
  let section;
  const index = [...sections.children].map((entry) => {
    const [name, where, text] = [...entry.children].map((child) => child.textContent);
    if (!entry.matches(PART_OF_SECTION)) section = entry;
    return { entry, section, title: entry.matches('.whole') ? `${name} ${where}` : name, text };
  });
  const search = () => {
    const wanted = terms(field.value);
    const isAsked = wanted.length > 1;
    const all = isAsked ? index.map((one) => ({ ...one, score: score(one, wanted) })).filter((one) => one.score) : [];
    const seen = new Set(); // a section and its parts are one hit
    const hits = all.sort((a, b) => b.score - a.score).filter((hit) => !seen.has(hit.section) && seen.add(hit.section));
    document.getElementById('found').replaceChildren(...hits.slice(0, MAX_RESULTS).map((hit) => result(hit, wanted)));
    const cut = hits.length > MAX_RESULTS ? `; these are the best ${MAX_RESULTS}` : '';
    document.getElementById('count').textContent = isAsked ? `${hits.length || 'Nothing'} found${cut}.` : '';
    sections.hidden = isAsked;
  };
  Object.assign(field, { hidden: false, oninput: search }).focus();
  addEventListener('pageshow', () => setTimeout(search)); // Back restores the words after this event
} else {
  document.getElementById(location.hash.slice(1))?.closest('details')?.setAttribute('open', '');
}
