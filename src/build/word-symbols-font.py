"""Makes the font WordSymbols.ttf from DejaVu Sans and the table in WordSymbols.java.

Each symbol is drawn for its standard character, which PDFs use, and for Word's private-use character, which text fields hold.

    pip install fonttools
    python3 src/build/word-symbols-font.py path/to/DejaVuSans.ttf
"""
import re
import sys
from pathlib import Path

from fontTools import subset
from fontTools.ttLib import TTFont

MAIN = Path(__file__).resolve().parent.parent / "main"
NAMES = {1: "Word Symbols", 3: "Word Symbols", 4: "Word Symbols", 6: "WordSymbols"}
REPLACEMENT_CHARACTER = 0xFFFD

source = (MAIN / "java/org/hito/platform/print/WordSymbols.java").read_text(encoding="utf-8")
standard = {int(code, 16): ord(symbol) for code, symbol in re.findall(r"entry\('\\u(\w{4})', '(.)'\)", source)}

font = TTFont(sys.argv[1], recalcTimestamp=False)
options = subset.Options(hinting=False, layout_features=[], notdef_outline=True)
options.drop_tables += ["FFTM", "MATH", "GDEF", "GPOS", "GSUB"]
subsetter = subset.Subsetter(options)
subsetter.populate(unicodes=[*standard.values(), REPLACEMENT_CHARACTER])
subsetter.subset(font)

for table in font["cmap"].tables:
    table.cmap.update({code: table.cmap[symbol] for code, symbol in standard.items()})
for record in font["name"].names:
    record.string = NAMES.get(record.nameID, record.string)
font.save(MAIN / "resources/pdf/WordSymbols.ttf")
