// Adds to mdBook's pages: Mermaid diagrams, search in Chinese, and sidebar groups that open by their title.
/* global elasticlunr, mermaid, path_to_root */
'use strict';

(() => {
  const CHINESE = /\p{Script=Han}/u;

  /** Replaces each `mermaid` code block with its diagram. The source stays visible if Mermaid fails. */
  function drawDiagrams() {
    const blocks = [...document.querySelectorAll('code.language-mermaid')];
    if (blocks.length === 0) return;
    const script = document.createElement('script');
    script.src = `${path_to_root}mermaid.min.js`;
    script.onload = async () => {
      mermaid.initialize({ startOnLoad: false, theme: 'neutral' });
      for (const [index, block] of blocks.entries()) {
        const diagram = document.createElement('div');
        diagram.className = 'diagram';
        diagram.innerHTML = (await mermaid.render(`diagram-${index}`, block.textContent)).svg;
        block.parentElement.replaceWith(diagram);
      }
    };
    document.head.append(script);
  }

  /** The sections that contain every term of the query, those with the most occurrences first. */
  function findSubstrings(sections, query) {
    const terms = query.toLowerCase().split(/\s+/).filter(Boolean);
    const count = (text, term) => text.toLowerCase().split(term).length - 1;
    const results = [];
    for (const [ref, doc] of Object.entries(sections)) {
      const scores = terms.map((term) => 5 * count(doc.title, term) + count(doc.body, term));
      if (!scores.includes(0)) results.push({ ref, doc, score: scores.reduce((sum, score) => sum + score) });
    }
    return results.sort((first, second) => second.score - first.score);
  }

  /** mdBook indexes only words in Latin letters, so a Chinese query searches the stored text of the sections. */
  function searchChinese() {
    const searchIndex = elasticlunr.Index.prototype.search;
    elasticlunr.Index.prototype.search = function search(query, options) {
      if (CHINESE.test(query)) return findSubstrings(this.documentStore.docs, query);
      return searchIndex.call(this, query, options);
    };
  }

  document.addEventListener('click', ({ target }) => {
    if (target.matches('.chapter-link-wrapper > span')) target.closest('li').classList.toggle('expanded');
  });
  // Browsers choose fonts and break lines by language.
  if (/(^|[/.])zh[/.]/.test(location.pathname)) document.querySelector('main').lang = 'zh-Hans';
  drawDiagrams();
  searchChinese();
})();
