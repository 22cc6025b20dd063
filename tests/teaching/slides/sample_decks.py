"""Writes small PDF files, so that the tests need no stored ones."""

from collections.abc import Sequence
from pathlib import Path

COLORS = ((255, 0, 0), (0, 255, 0), (0, 0, 255))
"""The backgrounds of the pages, in turns."""

ENCRYPTED = (
    f"/Encrypt << /Filter /Standard /V 1 /R 2 /P -4 /O <{'ab' * 32}> /U <{'cd' * 32}> >> "
    "/ID [<00> <00>]"
)
"""With this trailer, a file needs a password."""


def write_deck(
    path: Path,
    headings: Sequence[str] = ("Elections", "Logs", "Safety"),
    *,
    size: tuple[int, int] = (960, 540),
    outline: str = "",
    target: str = "/Dest [6 0 R /Fit]",
    trailer: str = "",
    rotation: int = 0,
    before: str = "",
    field: str = "",
) -> Path:
    """Write a page for each heading, below a smaller header. ``outline`` is a bookmark for ``target``.

    ``before`` has the operators that precede the text. The font reads “~” as a letter of a formula.
    ``field`` has the keys of a form field that covers the first page.
    """
    kids = " ".join(f"{6 + 2 * at} 0 R" for at in range(len(headings)))
    widget = f"[{7 + 2 * len(headings)} 0 R]"
    form = f"/AcroForm << /Fields {widget} /DR << /Font << /F 3 0 R >> >> >>" if field else ""
    objects = [
        f"<< /Type /Catalog /Pages 2 0 R {'/Outlines 4 0 R' if outline else ''} {form} >>",
        f"<< /Type /Pages /Kids [{kids}] /Count {len(headings)} /Rotate {rotation} >>",
        f"<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /ToUnicode {6 + 2 * len(headings)} 0 R >>",
        "<< /Type /Outlines /First 5 0 R /Last 5 0 R /Count 1 >>",
        f"<< /Title ({outline}) /Parent 4 0 R {target} >>",
    ]
    for at, heading in enumerate(headings):
        color = " ".join(str(part // 255) for part in COLORS[at % 3])
        text = f"{before} BT /F 12 Tf 40 520 Td (Lecture 7) Tj /F 40 Tf 0 -60 Td ({heading}) Tj ET"
        content = f"{color} rg 0 0 {size[0]} {size[1]} re f 0 g {text if heading else ''}"
        annotations = f"/Annots {widget}" if field and at == 0 else ""
        objects += [
            (
                f"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 {size[0]} {size[1]}] "
                f"/Resources << /Font << /F 3 0 R >> >> /Contents {7 + 2 * at} 0 R {annotations} >>"
            ),
            f"<< /Length {len(content)} >>\nstream\n{content}\nendstream",
        ]
    letters = "1 beginbfchar <7E> <D835DC5B> endbfchar"
    objects.append(f"<< /Length {len(letters)} >>\nstream\n{letters}\nendstream")
    if field:
        objects.append(f"<< /Subtype /Widget /T (a) /Rect [0 0 {size[0]} {size[1]}] {field} >>")
    body, table = "%PDF-1.4\n", f"xref\n0 {len(objects) + 1}\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(body):010} 00000 n \n"
        body += f"{number} 0 obj\n{content}\nendobj\n"
    end = f"trailer\n<< /Size {len(objects) + 1} /Root 1 0 R {trailer} >>\nstartxref\n{len(body)}\n%%EOF\n"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes((body + table + end).encode("latin-1"))
    return path
