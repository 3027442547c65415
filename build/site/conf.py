"""Sphinx's settings for the manual. The pages are plain Markdown, and are adapted while they are read."""

import os
import re
from pathlib import Path

from sphinx.application import Sphinx

ROOT = Path(__file__).resolve().parents[2]
# A link to a file that is not a page leads into the repository. The default is a local server of the checkout.
SOURCE_URL = os.environ.get("SOURCE_URL", "http://127.0.0.1:8000").rstrip("/")
# These pages would rank before the manual's own in a search.
UNSEARCHED = ("docs/decisions/0", "CHANGELOG", "THIRD-PARTY")

project = html_title = "Inorder"
root_doc = "README"
include_patterns = ["*.md", "docs/**.md", "examples/README.md", "examples/*/README.md"]
exclude_patterns = [".*", "target", "**/target", "**/node_modules"]
extensions = ["myst_parser", "sphinx_copybutton", "sphinx_design"]
myst_heading_anchors = 6
highlight_language = "text"
smartquotes = False
# Snippets have placeholders, which the highlighter takes for syntax errors.
suppress_warnings = ["misc.highlighting_failure"]
copybutton_exclude = ".linenos, .gp, .go"

html_theme = "furo"
html_static_path = ["static"]
html_css_files = ["site.css"]
html_js_files = [("diagrams.js", {"type": "module"})]
html_copy_source = html_show_copyright = html_use_index = False

LINK = re.compile(r"(?<=\]\()[^):#\s]+|(?<=\]: )[^:#\s]+$", re.MULTILINE)
TABS = re.compile(r"^<!-- tabs -->\n(.*?)^<!-- end of tabs -->$", re.MULTILINE | re.DOTALL)
TAB_TITLE = re.compile(r"^\*\*(.+)\*\*$", re.MULTILINE)
DIAGRAM = re.compile(r"^```mermaid$", re.MULTILINE)


def navigation() -> str:
    """Makes the sidebar from the sections and tables of the manual's index."""
    trees = []
    for section in (ROOT / "docs/README.md").read_text(encoding="utf-8").split("\n## ")[1:]:
        rows = re.findall(r"^\| \[(.+?)\]\((.+?)\.md\)", section, re.MULTILINE)
        entries = "\n".join(f"{title} </docs/{page}>" for title, page in rows)
        trees.append(f"\n\n```{{toctree}}\n:hidden:\n:caption: {section.splitlines()[0]}\n\n{entries}\n```")
    return "".join(trees)


def tab_set(block: re.Match[str]) -> str:
    """Makes a tab of each line in bold, with what follows it. All tabs with one title switch together."""
    _, *parts = TAB_TITLE.split(block[1])
    tabs = zip(parts[::2], parts[1::2], strict=True)
    items = "".join(f"````{{tab-item}} {title}\n:sync: {title}\n{body}````\n" for title, body in tabs)
    return f"`````{{tab-set}}\n{items}`````"


def adapt(app: Sphinx, page: str, source: list[str]) -> None:
    def target(link: re.Match[str]) -> str:
        path = ((ROOT / page).parent / link[0]).resolve()
        if not path.exists() or path.suffix == ".png" or app.env.path2doc(path) in app.env.found_docs:
            return link[0]
        return f"{SOURCE_URL}/{path.relative_to(ROOT).as_posix()}"

    text = TABS.sub(tab_set, LINK.sub(target, source[0]))
    source[0] = DIAGRAM.sub("```{code-block} text\n:class: diagram\n", text)
    if page == root_doc:
        source[0] += navigation()
    # Some pages, such as each decision record, are linked from other pages but not from the sidebar.
    app.env.metadata[page]["orphan"] = True
    if page.startswith(UNSEARCHED):
        app.env.metadata[page]["no-search"] = True


def setup(app: Sphinx) -> None:
    app.connect("source-read", adapt)
