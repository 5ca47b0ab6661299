package org.hito.briefing.slides;

import java.util.ArrayList;
import java.util.List;
import org.hito.briefing.brief.BriefTexts;
import org.hito.briefing.slides.Slide.Part;
import org.hito.briefing.slides.Slide.Style;

/** Distributes paragraphs and pictures over slides, so that none overflows. */
final class SlideBuilder {

    /** Fewer lines of a paragraph are not left alone on a slide. */
    private static final int FEWEST_LINES = 2;

    private final BriefTexts texts;
    private final List<Slide> slides = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private boolean cover;

    SlideBuilder(BriefTexts texts) {
        this.texts = texts;
    }

    /** Fills the current slide with the chamber's colour. */
    SlideBuilder cover() {
        cover = true;
        return this;
    }

    /** Adds everything. What does not fit continues on further slides, under this heading. */
    SlideBuilder flow(String heading, List<Part> content) {
        for (Part part : content) {
            Part rest = part;
            while (rest.height() > free()) {
                int lines = rest.lines().size();
                int fitting = Math.min((free() - rest.style().gap) / rest.style().line, lines - FEWEST_LINES);
                // An item of a list moves whole, because its second half would read as another item.
                if (fitting >= FEWEST_LINES && (rest.style() != Style.ITEM || rest.height() > Slide.HEIGHT / 2)) {
                    parts.add(rest.slice(0, fitting));
                    rest = rest.slice(fitting, lines);
                }
                end();
                parts.add(Style.HEADING.of(texts.get("slides.continued", heading), 1));
            }
            parts.add(rest);
        }
        return this;
    }

    /** Like {@link #flow}, with the heading first. It shares the current slide only if all of it fits there. */
    SlideBuilder section(String heading, List<Part> content) {
        if (!content.isEmpty()) {
            begin(heading, height(content));
            flow(heading, content);
        }
        return this;
    }

    /** Adds the entries that fit on one slide, and says so if there are more. */
    SlideBuilder excerpt(String heading, List<List<Part>> entries) {
        if (entries.isEmpty()) {
            return this;
        }
        int height = entries.stream().mapToInt(SlideBuilder::height).sum();
        begin(heading, height);
        Part more = Style.NOTE.of(texts.get("slides.more"));
        int reserved = height > free() ? more.height() : 0;
        for (List<Part> entry : entries) {
            if (height(entry) + reserved > free()) {
                parts.add(more);
                break;
            }
            parts.addAll(entry);
        }
        return this;
    }

    SlideBuilder end() {
        if (!parts.isEmpty()) {
            slides.add(new Slide(cover, List.copyOf(parts)));
            parts.clear();
            cover = false;
        }
        return this;
    }

    List<Slide> build() {
        end();
        return List.copyOf(slides);
    }

    private void begin(String heading, int height) {
        Part title = Style.HEADING.of(heading, 1);
        Part space = Style.SPACE.of("");
        if (!parts.isEmpty() && space.height() + title.height() + height <= free()) {
            parts.add(space);
        } else {
            end();
        }
        parts.add(title);
    }

    private int free() {
        return Slide.HEIGHT - height(parts);
    }

    private static int height(List<Part> parts) {
        return parts.stream().mapToInt(Part::height).sum();
    }
}
