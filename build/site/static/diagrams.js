// Draws the page's Mermaid diagrams. The library is large, so a page without one does not load it.
const blocks = [...document.querySelectorAll('.diagram')];
if (blocks.length > 0) {
  const script = document.createElement('script');
  script.src = new URL('mermaid.min.js', import.meta.url).href;
  script.addEventListener('load', async () => {
    const { mermaid } = globalThis;
    mermaid.initialize({ startOnLoad: false, theme: 'neutral' });
    for (const [index, block] of blocks.entries()) {
      const { svg } = await mermaid.render(`diagram-${index}`, block.querySelector('pre').textContent);
      block.innerHTML = svg;
      // A wide diagram scrolls, because its text would otherwise be too small to read.
      const picture = block.querySelector('svg');
      picture.style.minWidth = `${0.65 * picture.viewBox.baseVal.width}px`;
    }
  });
  document.head.append(script);
}
