package org.hito.publication.document;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hito.creation.map.MapDrawings;
import org.hito.platform.print.Block;

/** Puts the summary, the contents and the chapters that have content in order. */
record DocumentOutline(ClusterFacts facts, DocumentText text, MapDrawings maps) {

    /** With this many sections, the contents get a page of their own. */
    private static final int LONG_CONTENTS = 10;

    List<Block> blocks() {
        List<Chapter> chapters = Stream.of(
                        new ClusterChapter(facts, text).chapter(new MapSection(facts, text, maps).section()),
                        new StrategyChapter(facts, text).chapter(),
                        new GovernanceChapter(facts, text).chapter(),
                        new PlanChapter(facts, text).chapter(),
                        new ProjectsChapter(facts.projects(), text).chapter())
                .filter(it -> !it.sections().isEmpty())
                .toList();
        int sections = chapters.stream().mapToInt(it -> it.sections().size()).sum();
        List<Block> blocks = new ArrayList<>(new SummaryPage(facts, text).blocks());
        if (!chapters.isEmpty()) {
            blocks.add(new Block.Contents(text.get("contents")));
        }
        for (Chapter chapter : chapters) {
            boolean afterLongContents = chapter.equals(chapters.get(0)) && sections >= LONG_CONTENTS;
            blocks.addAll(
                    chapter.blocks(text, afterLongContents || chapter.key().equals(ProjectsChapter.KEY)));
        }
        return blocks;
    }
}
