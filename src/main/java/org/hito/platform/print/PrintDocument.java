package org.hito.platform.print;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A document, independent of its format.
 *
 * @param subtitle empty if there is none
 * @param cover null if the title stands above the text on the first page
 * @param footer the line at the bottom of each page, beside its number
 * @param colour of headings and rules, such as {@code #0b5c62}; white text is readable on it
 * @param at the creation time in the file's properties
 */
public record PrintDocument(
        String title,
        String subtitle,
        @Nullable Cover cover,
        List<Block> blocks,
        String footer,
        String colour,
        Locale language,
        Instant at) {

    /** Pictures take the document's colour. */
    public PrintDocument {
        blocks = blocks.stream()
                .map(it -> it instanceof Block.Picture picture
                        ? new Block.Picture(picture.drawing().withBrand(colour))
                        : it)
                .toList();
    }

    /**
     * What the first page shows beside the title and the subtitle.
     *
     * @param logo a PNG file in Base64, or empty
     * @param owner the name of whoever issues the document
     * @param kind what kind of document it is, above the title
     * @param facts short lines at the bottom, such as a place and a date
     */
    public record Cover(String logo, String owner, String kind, List<String> facts) {}

    /** Whether its first chapter starts a page, as in a long document. */
    public boolean opensWithNewPage() {
        return contents().stream().limit(1).anyMatch(Block.Heading::newPage);
    }

    /** The headings that {@link Block.Contents} lists. */
    public List<Block.Heading> contents() {
        return blocks.stream()
                .dropWhile(it -> !(it instanceof Block.Contents))
                .filter(Block.Heading.class::isInstance)
                .map(Block.Heading.class::cast)
                .filter(it -> it.level() <= 2)
                .toList();
    }
}
