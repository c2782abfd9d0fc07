// Makes each slide's text as large as fits, and hands the slides to reveal.js if the site has it.
const SIZES = Array.from({ length: 21 }, (_, i) => 34 - i); // pixels, on a slide of 1280 x 720
const TALL = 250000, WIDE = 800; // the area and the width of a picture that needs room
const FLAT = 230, LONG = 130; // the height of a picture that needs little; the characters of a long output

function overflows(slide) {
  return [...slide.querySelectorAll('.stage, .said, .shown, pre')]
    .some(box => box.scrollHeight > box.clientHeight + 1 || box.scrollWidth > box.clientWidth + 1);
}

function fit(slide, property, sizes) {
  return sizes.some(size => {
    slide.style.setProperty(property, size + 'px');
    return !overflows(slide);
  });
}

function arrange(slide) {
  const pictures = [...slide.querySelectorAll('.shown img')], parts = slide.querySelector('.parts');
  const large = pictures.filter(picture => picture.naturalWidth * picture.naturalHeight > TALL);
  if (parts && pictures.length === 1 && pictures[0].naturalWidth >= WIDE) {
    parts.replaceWith(...parts.querySelectorAll(':scope > * > *'));
    slide.querySelector('.said').append(...slide.querySelectorAll('.finding'));
    slide.classList.add('pictured');
  } else if (large.length === 1 && (parts || slide.querySelector('.shown pre')?.textContent.length > LONG)) {
    large[0].classList.add('main');
    slide.classList.add('tall');
  } else if (!parts && pictures[0]?.naturalHeight < FLAT) {
    slide.classList.add('flat');
  }
  if (slide.matches('.tall, .flat')) {
    slide.classList.remove('pictured');
    slide.querySelector('.shown').append(...slide.querySelectorAll('.finding'));
  }
  slide.style.setProperty('--height', (pictures[0]?.naturalHeight ?? 0) + 'px');
  slide.querySelectorAll('details.answer').forEach((answer, i) => {
    const fragment = Object.assign(document.createElement('div'), { className: 'answer fragment' });
    fragment.dataset.fragmentIndex = i;
    fragment.append(...[...answer.children].slice(1));
    answer.replaceWith(fragment);
  });
  slide.querySelector('.finding')?.classList.add('fragment');
  slide.querySelector('.finding')?.setAttribute('data-fragment-index', 99);
}

/** Takes the first size that fits with the answer, and the first that fits before it. False if none does. */
function layOut(slide, sizes) {
  document.body.classList.add('presented');
  arrange(slide);
  const fits = fit(slide, '--size', sizes);
  const asks = !!slide.querySelector('.answer') && !!slide.querySelector('.set-up > *, .answer img');
  slide.classList.toggle('asks', asks);
  return (!asks || fit(slide, '--asking', sizes)) && fits;
}

function present() {
  document.querySelectorAll('section').forEach(slide => layOut(slide, SIZES));
  const style = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: 'reveal/reveal.css' });
  style.onload = () => Reveal.initialize({
    width: 1280, height: 720, margin: 0, center: false, display: 'flex', transition: 'none', hash: true,
    slideNumber: 'c/t', controls: false, plugins: [RevealNotes], scrollActivationWidth: null,
  }).then(() => Reveal.addKeyBinding({ keyCode: 84, key: 'T', description: 'Notes next to the slide' },
    () => Reveal.configure({ showNotes: !Reveal.getConfig().showNotes })));
  document.head.prepend(style);
}

// On a phone a slide would be too small to read. The frames of the speaker view are as narrow.
const isPhone = window.top === window && innerWidth < 700;
if (window.Reveal && !isPhone) addEventListener('load', present);
