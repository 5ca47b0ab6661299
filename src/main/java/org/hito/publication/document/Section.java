package org.hito.publication.document;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.print.Block;
import org.hito.platform.print.WordSymbols;
import org.jspecify.annotations.Nullable;

/** Collects the blocks below one heading of the document. Whatever is empty is left out, and so is its label. */
final class Section {

    private static final Pattern BULLET = Pattern.compile("(?:[•◦▪■●·*–—-]|o(?=\\t))\\h+(\\S.*)");

    private static final int LONGEST_QUOTE = 1000;

    private final String key;
    private final String title;
    private final Approval approval;
    private final List<Block> blocks = new ArrayList<>();
    private @Nullable Block label;

    /** @param key the section's anchor */
    Section(String key, String title, Approval approval) {
        this.key = key;
        this.title = title;
        this.approval = approval;
    }

    /** A section whose title is the message with this key. */
    static Section of(DocumentText text, String key, Approval approval) {
        return new Section(key, text.get(key), approval);
    }

    /** Names the next thing that is added. */
    Section label(String text) {
        label = new Block.Paragraph(Block.Style.LABEL, text);
        return this;
    }

    Section add(List<? extends Block> next) {
        if (label != null && !next.isEmpty()) {
            blocks.add(label);
        }
        label = null;
        blocks.addAll(next);
        return this;
    }

    /** Lines that were typed or pasted with a bullet become a list. */
    Section prose(String text) {
        List<Block> parts = new ArrayList<>();
        List<String> items = new ArrayList<>();
        for (String line :
                WordSymbols.toStandard(text).lines().map(String::strip).toList()) {
            Matcher bullet = BULLET.matcher(line);
            if (bullet.matches()) {
                items.add(bullet.group(1));
            } else if (!line.isEmpty()) {
                parts.addAll(list(items));
                items.clear();
                parts.add(new Block.Paragraph(Block.Style.BODY, line));
            }
        }
        parts.addAll(list(items));
        return add(parts);
    }

    /** A statement stands out in large type, unless it would fill pages that way. */
    Section quote(String text) {
        return paragraph(text.length() <= LONGEST_QUOTE ? Block.Style.QUOTE : Block.Style.BODY, text);
    }

    Section note(String text) {
        return paragraph(Block.Style.NOTE, text);
    }

    Section bullets(List<String> items) {
        return add(list(items));
    }

    Section figures(List<Block.Figure> figures) {
        return add(figures.isEmpty() ? List.of() : List.of(new Block.Figures(figures)));
    }

    boolean isEmpty() {
        return blocks.isEmpty();
    }

    Approval approval() {
        return approval;
    }

    List<Block> blocks() {
        return List.copyOf(blocks);
    }

    Block.Heading heading(int level, String note, boolean newPage) {
        return new Block.Heading(level, key, title, note, newPage);
    }

    private Section paragraph(Block.Style style, String text) {
        return add(text.isBlank() ? List.of() : List.of(new Block.Paragraph(style, text)));
    }

    private static List<Block> list(List<String> items) {
        List<String> filled = items.stream().filter(it -> !it.isBlank()).toList();
        return filled.isEmpty() ? List.of() : List.of(new Block.Bullets(filled));
    }
}
