package org.hito.publication.document;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hito.platform.print.Block;

/**
 * A chapter with those of its sections that have content.
 *
 * @param key its anchor, and the message key of its title
 */
record Chapter(String key, List<Section> sections) {

    static Chapter of(String key, Section... sections) {
        return new Chapter(key, Stream.of(sections).filter(it -> !it.isEmpty()).toList());
    }

    /** The heading says when the council approved the chapter. A section that is an exception says so itself. */
    List<Block> blocks(DocumentText text, boolean newPage) {
        List<Approval> approvals = sections.stream().map(Section::approval).toList();
        boolean mixed = !approvals.stream().allMatch(Approval::pending);
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Heading(1, key, text.get(key), text.approval(approvals), newPage));
        for (Section section : sections) {
            blocks.add(
                    section.heading(2, mixed && section.approval().pending() ? text.get("not-approved") : "", false));
            blocks.addAll(section.blocks());
        }
        return blocks;
    }
}
