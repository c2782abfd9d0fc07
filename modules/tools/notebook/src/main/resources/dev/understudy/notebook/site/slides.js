// Makes each slide's text as large as fits, and hands the slides to reveal.js if the site has it.
const LARGEST = 34, SMALLEST = 14; // pixels, on a slide of 1280 x 720

function overflows(slide) {
  return [...slide.querySelectorAll('.stage, .said, .shown, pre')]
    .some(box => box.scrollHeight > box.clientHeight + 1 || box.scrollWidth > box.clientWidth + 1);
}

function fit(slide) {
  let size = LARGEST + 1;
  do slide.style.setProperty('--size', --size + 'px');
  while (size > SMALLEST && overflows(slide));
}

function present() {
  for (const answer of document.querySelectorAll('details.answer')) {
    const fragment = Object.assign(document.createElement('div'), { className: 'answer fragment' });
    fragment.append(...[...answer.children].slice(1));
    answer.replaceWith(fragment);
  }
  for (const slide of document.querySelectorAll('section')) {
    slide.querySelectorAll('.answer').forEach((answer, i) => answer.dataset.fragmentIndex = i);
    slide.querySelector('.finding')?.classList.add('fragment');
    slide.querySelector('.finding')?.setAttribute('data-fragment-index', 99);
  }
  document.body.classList.add('presented');
  document.querySelectorAll('section').forEach(fit);
  const style = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: 'reveal/reveal.css' });
  style.onload = () => Reveal.initialize({
    width: 1280, height: 720, margin: 0, center: false, display: 'flex', transition: 'none', hash: true,
    slideNumber: 'c/t', controls: false, plugins: [RevealNotes], pdfSeparateFragments: false,
  }).then(() => Reveal.addKeyBinding({ keyCode: 84, key: 'T', description: 'Notes next to the slide' },
    () => Reveal.configure({ showNotes: !Reveal.getConfig().showNotes })));
  document.head.prepend(style);
}

if (window.Reveal) present();
