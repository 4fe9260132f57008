// Steps through the figures of "How Raft works". Without it, a figure is its key picture and the list of its steps.
addEventListener('DOMContentLoaded', () => {
  'use strict';
  const { readJson } = /** @type {{readJson: (name: string) => Promise<Record<string, string[]>>}} */ (/** @type {unknown} */ (window));
  const file = document.querySelector('main')?.dataset.figures;
  if (!file) return;
  const figures = [...document.querySelectorAll('figure')].filter(figure => figure.dataset.topic);
  const all = readJson(file);
  for (const figure of figures) connect(figure, all.then(pictures => pictures[figure.dataset.topic ?? '']));

  /**
   * The figure takes its height, and its buttons work, before the pictures arrive.
   * @param {HTMLElement} figure
   * @param {Promise<string[]>} pictures
   */
  function connect(figure, pictures) {
    const [back, next] = figure.querySelectorAll('button');
    const [slider] = figure.querySelectorAll('input');
    const [place, status] = figure.querySelectorAll('.step-picture, [role=status]');
    const steps = [...figure.querySelectorAll('li')];
    const show = () => {
      const step = slider.valueAsNumber;
      steps.forEach((line, nth) => line.setAttribute('aria-current', String(nth === step)));
      back.setAttribute('aria-disabled', String(step === 0));
      next.setAttribute('aria-disabled', String(step === steps.length - 1));
      pictures.then(loaded => place.innerHTML = loaded[step], () => figure.classList.remove('stepped'));
    };
    /** @param {number} by */
    const move = by => {
      slider.valueAsNumber += by;
      show();
      status.textContent = steps[slider.valueAsNumber].textContent;
    };
    back.addEventListener('click', () => move(-1));
    next.addEventListener('click', () => move(1));
    slider.addEventListener('input', () => move(0));
    // The browser restores the slider when the reader comes back.
    addEventListener('pageshow', () => setTimeout(show));
    figure.classList.add('stepped');
    show();
  }
});
