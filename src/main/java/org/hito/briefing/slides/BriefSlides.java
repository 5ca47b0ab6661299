package org.hito.briefing.slides;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.hito.briefing.brief.Brief;
import org.hito.briefing.brief.Brief.Line;
import org.hito.briefing.brief.Brief.Section;
import org.hito.briefing.brief.BriefTexts;
import org.hito.briefing.slides.Slide.Part;
import org.hito.briefing.slides.Slide.Style;
import org.hito.council.comparison.ValueDifference;
import org.hito.creation.map.MapDrawings;
import org.hito.creation.revision.RevisionChanges;
import org.springframework.stereotype.Component;

/** Adds a brief to slides. Only conditions continue on further slides: the rest is an excerpt of the matter's documents. */
@Component
class BriefSlides {

    private static final int LONGEST_VALUE = 100;
    private static final int MOST_LINES = 3;
    private static final Pattern AMOUNT = Pattern.compile("[\\d.,]+\\h\\p{Upper}{3}");

    private final BriefTexts texts;
    private final MapDrawings maps;

    BriefSlides(BriefTexts texts, MapDrawings maps) {
        this.texts = texts;
        this.maps = maps;
    }

    void add(SlideBuilder slides, Brief brief) {
        brief.money().forEach(it -> excerpt(slides, it));
        brief.charts().stream()
                .filter(chart -> chart.bars().stream().anyMatch(it -> it.value() > 0))
                .forEach(it -> slides.excerpt(
                        it.title(),
                        SlidePictures.bars(it.bars(), it.whole()).stream()
                                .map(List::of)
                                .toList()));
        maps.forSlide(brief.map())
                .ifPresent(it -> slides.excerpt(texts.get("slides.map"), List.of(List.of(Part.of(it)))));
        brief.findings().forEach(it -> excerpt(slides, it));
        RevisionChanges revision = brief.revision();
        if (revision != null) {
            revision.steps().forEach(it -> changes(slides, it.title(), it.changes()));
        }
        List<ValueDifference> changes = brief.changes();
        if (changes != null) {
            changes(
                    slides,
                    texts.get(brief.namesSteps() ? "brief.changes.other" : "brief.changes", changes.size()),
                    changes);
        }
        for (Section section : brief.followUp()) {
            if (section.title().equals(texts.get("brief.conditions"))) {
                slides.section(
                        section.title(),
                        section.lines().stream()
                                .flatMap(it -> parts(it, Integer.MAX_VALUE).stream())
                                .toList());
            } else {
                excerpt(slides, section);
            }
        }
    }

    private void changes(SlideBuilder slides, String title, List<ValueDifference> changes) {
        excerpt(slides, new Section(title, changes.stream().map(this::line).toList()));
    }

    /** Long values are shown from the word where they begin to differ. */
    private Line line(ValueDifference change) {
        int same = StringUtils.indexOfDifference(change.before(), change.after());
        boolean whole = Math.max(change.before().length(), change.after().length()) <= LONGEST_VALUE;
        int from = whole ? 0 : change.before().lastIndexOf(' ', same - LONGEST_VALUE / 4) + 1;
        return Line.of(
                change.field(),
                texts.get(
                        "brief.figures.change",
                        value(change.before(), from, "brief.added"),
                        value(change.after(), from, "brief.removed")));
    }

    private String value(String value, int from, String keyIfEmpty) {
        return value.isEmpty()
                ? texts.get(keyIfEmpty)
                : (from > 0 ? "[…] " : "")
                        + BriefTexts.shorten(value.substring(from).replace("\n", ", "), LONGEST_VALUE);
    }

    private static void excerpt(SlideBuilder slides, Section section) {
        slides.excerpt(
                section.title(),
                section.lines().stream().map(it -> parts(it, MOST_LINES)).toList());
    }

    private static List<Part> parts(Line line, int mostLines) {
        boolean leadsNote = line.label().isEmpty() && !line.note().isEmpty();
        Style text = leadsNote ? Style.LABEL : AMOUNT.matcher(line.text()).matches() ? Style.FIGURE : Style.DETAIL;
        return Stream.of(
                        Style.LABEL.of(line.label(), 1),
                        text.of(line.text(), mostLines),
                        Style.NOTE.of(line.note(), mostLines))
                .filter(it -> !it.text().isEmpty())
                .toList();
    }
}
