package org.hito.publication.document;

import org.hito.creation.map.MapDrawings;
import java.util.ArrayList;
import org.hito.platform.print.Block;
import java.util.List;
import java.util.stream.Stream;
/** Puts the summary, the contents and the chapters that have content in order. */
record DocumentOutline(ClusterFacts facts, DocumentText text, MapDrawings maps) {

    /** In a document with fewer sections, a page for each chapter would leave most pages nearly empty. */
    private static final int SECTIONS_OF_A_LONG_DOCUMENT = 10;

    List<Block> blocks() {
        List<Chapter> chapters = Stream.of(
                        new ClusterChapter(facts, text).chapter(new MapSection(facts, text, maps).section()),
                        new StrategyChapter(facts, text).chapter(),
                        new GovernanceChapter(facts, text).chapter(),
                        new PlanChapter(facts, text).chapter())
                .filter(it -> !it.sections().isEmpty())
                .toList();
        int sections = chapters.stream().mapToInt(it -> it.sections().size()).sum();
        List<Block> blocks = new ArrayList<>(new SummaryPage(facts, text).blocks());
        if (!chapters.isEmpty()) {
            blocks.add(new Block.Contents(text.get("contents")));
        }
        chapters.forEach(it -> blocks.addAll(it.blocks(text, sections >= SECTIONS_OF_A_LONG_DOCUMENT)));
        return blocks;
    }
}
