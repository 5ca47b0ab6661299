package org.hito.briefing.slides;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    private static final int LONGEST_VALUE = 160;
    private static final int MOST_LINES = 6;
    private static final Pattern AMOUNT = Pattern.compile("[\\d.,]+\\h\\p{Upper}{3}");

    private final BriefTexts texts;
    private final MapDrawings maps;

    BriefSlides(BriefTexts texts, MapDrawings maps) {
        this.texts = texts;
        this.maps = maps;
    }

    void add(SlideBuilder slides, Brief brief) {
        RevisionChanges revision = brief.revision();
        if (revision != null) {
            revision.steps().forEach(it -> changes(slides, it.title(), it.changes()));
        }
        money(slides, brief);
        maps.forSlide(brief.map())
                .ifPresent(it -> slides.excerpt(texts.get("slides.map"), List.of(List.of(Part.of(it)))));
        brief.findings().forEach(it -> excerpt(slides, it));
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

    /** A line with the title of a chart becomes its caption. */
    private static void money(SlideBuilder slides, Brief brief) {
        List<Brief.Chart> charts = brief.charts().stream()
                .filter(chart -> chart.bars().stream().anyMatch(it -> it.value() > 0))
                .toList();
        Set<String> titles = charts.stream().map(Brief.Chart::title).collect(Collectors.toSet());
        for (Section section : brief.money()) {
            excerpt(
                    slides,
                    new Section(
                            section.title(),
                            section.lines().stream()
                                    .filter(it -> !titles.contains(it.label()))
                                    .toList()));
        }
        for (Brief.Chart chart : charts) {
            Stream<Part> caption = brief.money().stream()
                    .flatMap(it -> it.lines().stream())
                    .filter(it -> it.label().equals(chart.title()))
                    .map(it -> Style.NOTE.of(it.text()));
            slides.excerpt(
                    chart.title(),
                    Stream.concat(SlidePictures.bars(chart.bars(), chart.whole(), Set.of()).stream(), caption)
                            .map(List::of)
                            .toList());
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
        return new Line(
                change.field(),
                change.after().isEmpty() ? texts.get("brief.removed") : value(change.after(), from),
                texts.get("brief.before") + ": "
                        + (change.before().isEmpty() ? texts.get("brief.added") : value(change.before(), from)));
    }

    private static String value(String value, int from) {
        return (from > 0 ? "[…] " : "")
                + BriefTexts.shorten(value.substring(from).replace("\n", " · "), LONGEST_VALUE);
    }

    private static void excerpt(SlideBuilder slides, Section section) {
        slides.excerpt(
                section.title(),
                section.lines().stream().map(it -> parts(it, MOST_LINES)).toList());
    }

    private static Style alone(String text) {
        return AMOUNT.matcher(text).matches() ? Style.FIGURE : Style.DETAIL;
    }

    private static List<Part> parts(Line line, int mostLines) {
        boolean leadsNote = line.label().isEmpty() && !line.note().isEmpty();
        Style text = leadsNote ? Style.LABEL : line.note().isEmpty() ? alone(line.text()) : Style.ANNOTATED;
        return Stream.of(
                        Style.LABEL.of(line.label(), 1),
                        text.of(line.text(), mostLines),
                        Style.NOTE.of(line.note(), mostLines))
                .filter(it -> !it.text().isEmpty())
                .toList();
    }
}
