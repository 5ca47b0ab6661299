package org.hito.briefing.slides;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.lang3.StringUtils;
import org.hito.briefing.brief.BriefTexts;
import org.hito.council.item.Item;

/** The text of a matter, divided into what the council is asked and the summary that supports it. */
record Question(List<String> asked, List<String> summary) {

    static final Question UNREADABLE = new Question(List.of(), List.of());

    private static final String ARGUMENT = "\0";

    /** @param lines the text that is put to the vote, in the reader's language */
    static Question of(Item item, List<String> lines, BriefTexts texts) {
        return switch (item.type()) {
            case MILESTONE -> {
                int request = Math.max(0, last("creation.item.request", lines, texts));
                yield new Question(lines.subList(request, lines.size()), lines.subList(0, request));
            }
            case PROJECT -> standard(item, "project.item.money", lines, texts);
            case ANNUAL_PLAN -> standard(item, "operation.item.cost", lines, texts);
            case ANNUAL_REPORT -> standard(item, "operation.item.outcomes", lines, texts);
            default -> new Question(lines, List.of());
        };
    }

    /** These matters always ask the same. One line of their text says what is at stake. */
    private static Question standard(Item item, String stake, List<String> lines, BriefTexts texts) {
        List<String> asked = new ArrayList<>(List.of(texts.get("slides.asked." + item.type())));
        List<String> summary = new ArrayList<>(lines);
        int line = last(stake, lines, texts);
        if (line >= 0) {
            asked.add(summary.remove(line));
        }
        return new Question(asked, summary);
    }

    private static int last(String key, List<String> lines, BriefTexts texts) {
        String beginning = StringUtils.substringBefore(texts.get(key, ARGUMENT), ARGUMENT);
        return IntStream.range(0, lines.size())
                .filter(it -> lines.get(it).startsWith(beginning))
                .max()
                .orElse(-1);
    }
}
