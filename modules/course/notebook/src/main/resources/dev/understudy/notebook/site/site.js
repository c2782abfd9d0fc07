// Checks answers and searches. Every page can be read without it.
const NUMBER = /^-?\d*\.?\d+(e-?\d{1,3})?$/;
const MAX_RESULTS = 50;

/** An answer without what does not matter, by the rules of Quiz.check. */
function plain(answer) {
  const text = String(answer).toLowerCase().replace(/[\s?]/g, '');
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

/** Each word must occur. A word counts most in the title, and a whole phrase more than its words. */
function score({ title, text }, words) {
  if (!words.every((word) => title.includes(word) || text.includes(word))) return 0;
  const weight = (word) => (title.includes(word) ? 4 : 0) + Math.log(text.split(word).length);
  return [...words, words.join(' ')].reduce((sum, word) => sum + weight(word), title === words.join(' ') ? 20 : 1);
}

function result({ entry, text }, words) {
  const item = Object.assign(entry.cloneNode(true), { hidden: false });
  const excerpt = item.lastElementChild;
  const word = [words.join(' '), ...words].find((one) => text.includes(one));
  if (word && !item.matches('.spoiler')) {
    const [whole, at] = [excerpt.textContent, text.indexOf(word)];
    const end = at + word.length;
    const mark = Object.assign(document.createElement('mark'), { textContent: whole.slice(at, end) });
    excerpt.replaceChildren('…', whole.slice(Math.max(0, at - 70), at), mark, whole.slice(end, end + 110), '…');
    excerpt.hidden = false;
  }
  return item;
}

const field = document.querySelector('input#words');
if (field) {
  const sections = document.getElementById('sections');
  const lower = (element) => element.textContent.toLowerCase();
  const index = [...sections.children].map((entry) => ({ entry, title: lower(entry.firstChild), text: lower(entry.lastChild) }));
  const search = () => {
    const words = field.value.toLowerCase().match(/[^\s"]+/g) ?? [];
    const hits = words.length ? index.map((one) => ({ ...one, score: score(one, words) })).filter((one) => one.score) : [];
    hits.sort((a, b) => b.score - a.score);
    document.getElementById('found').replaceChildren(...hits.slice(0, MAX_RESULTS).map((hit) => result(hit, words)));
    const cut = hits.length > MAX_RESULTS ? `; these are the best ${MAX_RESULTS}` : '';
    document.getElementById('count').textContent = words.length ? `${hits.length || 'Nothing'} found${cut}.` : '';
    sections.hidden = words.length > 0;
  };
  Object.assign(field, { hidden: false, oninput: search }).focus();
  addEventListener('pageshow', () => setTimeout(search)); // Back restores the words after this event
} else {
  document.getElementById(location.hash.slice(1))?.closest('details')?.setAttribute('open', '');
}
