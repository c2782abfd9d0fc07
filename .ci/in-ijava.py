"""Runs notebooks in the kernel "java". Fails if a cell fails, or draws fewer pictures than its file has."""
import sys
from pathlib import Path

import nbformat
from nbclient import NotebookClient


def count(cell: nbformat.NotebookNode, mark: str) -> int:
    return sum(mark in output.get("data", {}).get("text/html", "") for output in cell.get("outputs", []))


def check(path: Path) -> None:
    stored, ran = (nbformat.read(path, as_version=4) for _ in range(2))
    NotebookClient(ran, kernel_name="java", timeout=900, resources={"metadata": {"path": path.parent}}).execute()
    for kind, mark in (("pictures", "<img"), ("last frames", "The cluster closed at")):
        for before, cell in zip(stored.cells, ran.cells):
            if count(cell, mark) < count(before, mark):
                sys.exit(f"{path}: expected {count(before, mark)} {kind}, but got {count(cell, mark)} from\n{cell.source}")
        total = sum(count(cell, mark) for cell in ran.cells)
        if total == 0 and kind == "pictures":
            sys.exit(f"{path}: expected {kind}, but no cell has any")
        print(f"{path}: {total} {kind}")


for name in sys.argv[1:]:
    check(Path(name))
