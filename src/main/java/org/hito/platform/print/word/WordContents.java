package org.hito.platform.print.word;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.platform.print.Block;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTBody;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTBookmark;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTHyperlink;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTSdtBlock;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTSdtContentBlock;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTSdtDocPart;

/** Writes the table of contents, and the bookmarks that it links to. */
final class WordContents {

    /** Levels 1 and 2, as links. Without page numbers it is right on opening, so Word need not ask to update it. */
    private static final String INSTRUCTION = "TOC \\o \"1-2\" \\n \\h \\z";

    /** Word hides the bookmarks whose names start with {@code _Toc}. */
    private static final String BOOKMARK_PREFIX = "_Toc";

    private final Map<String, Integer> bookmarkIds = new HashMap<>();

    /** @return the paragraph of the title */
    CTP write(CTBody body, String title, List<Block.Heading> headings) {
        // this frame gives the table Word's own button for updating it
        CTSdtBlock frame = body.addNewSdt();
        CTSdtDocPart kind = frame.addNewSdtPr().addNewDocPartObj();
        kind.addNewDocPartGallery().setVal("Table of Contents");
        kind.addNewDocPartUnique();
        CTSdtContentBlock content = frame.addNewSdtContent();
        CTP heading = WordText.styled(content.addNewP(), WordStyle.TOC_HEADING);
        WordText.write(heading.addNewR(), WordText.oneLine(title));
        for (int i = 0; i < headings.size(); i++) {
            Block.Heading target = headings.get(i);
            CTP entry = WordText.styled(content.addNewP(), target.level() == 1 ? WordStyle.TOC_1 : WordStyle.TOC_2);
            if (i == 0) {
                WordText.beginField(entry, INSTRUCTION);
            }
            CTHyperlink link = entry.addNewHyperlink();
            link.setAnchor(BOOKMARK_PREFIX + bookmarkId(target));
            WordText.write(link.addNewR(), WordText.oneLine(target.text()));
            if (i == headings.size() - 1) {
                WordText.endField(entry);
            }
        }
        return heading;
    }

    /** Writes the text of a heading inside its bookmark. */
    void writeTarget(CTP paragraph, Block.Heading heading) {
        BigInteger id = BigInteger.valueOf(bookmarkId(heading));
        CTBookmark start = paragraph.addNewBookmarkStart();
        start.setId(id);
        start.setName(BOOKMARK_PREFIX + id);
        WordText.write(paragraph.addNewR(), WordText.oneLine(heading.text()));
        paragraph.addNewBookmarkEnd().setId(id);
    }

    /** A bookmark's name has at most 40 letters and digits, so the anchors are numbered. */
    private int bookmarkId(Block.Heading heading) {
        bookmarkIds.putIfAbsent(heading.anchor(), bookmarkIds.size() + 1);
        return Objects.requireNonNull(bookmarkIds.get(heading.anchor()));
    }
}
