package org.hito.creation.dossier.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.hito.creation.heading.ChapterHeadings;
import org.hito.form.FormValue;
import org.hito.form.FormValue.Kind;

/** Turns the answers of one step into headings, texts, facts and tables. */
final class ChapterBlocks {

    private final ChapterHeadings headings;
    private final List<AnswerBlock> blocks = new ArrayList<>();
    private final List<FormValue> facts = new ArrayList<>();

    /** The heading that was written last, until something follows it. */
    private String above;

    private ChapterBlocks(ChapterHeadings headings, String title) {
        this.headings = headings;
        this.above = title;
    }

    static List<AnswerBlock> of(ChapterHeadings headings, String title, List<FormValue> values) {
        ChapterBlocks chapter = new ChapterBlocks(headings, title);
        chapter.level(values, false);
        chapter.endFacts();
        return List.copyOf(chapter.blocks);
    }

    /**
     * Files follow the answers that they support, and need no heading of their own.
     *
     * @param nested whether the values stand under a heading of the chapter
     */
    private void level(List<FormValue> values, boolean nested) {
        List<FormValue> ordered = values.stream()
                .sorted(Comparator.comparing((FormValue it) -> !headings.comesFirst(it))
                        .thenComparing(ChapterBlocks::holdsOnlyFiles))
                .toList();
        for (FormValue value : ordered) {
            if (value.kind() == Kind.SECTION && holdsOnlyFiles(value)) {
                endFacts();
                level(value.inside(), nested);
            } else if (value.kind() == Kind.SECTION) {
                group(value, nested);
            } else if (value.kind() == Kind.TABLE) {
                heading(headings.label(value), nested);
                table(value);
            } else if (value.kind() == Kind.PROSE || headings.isStatement(value)) {
                label(headings.label(value));
                add(new AnswerBlock.Text(value.text(), headings.isStatement(value)));
            } else {
                facts.add(headings.withStepTitles(value));
                above = "";
            }
        }
    }

    private static boolean holdsOnlyFiles(FormValue value) {
        return FormValue.flatten(List.of(value)).allMatch(it -> it.kind() == Kind.DOCUMENTS);
    }

    private void group(FormValue group, boolean nested) {
        List<FormValue> inside = group.inside();
        String label = headings.label(group);
        boolean titled = !label.isEmpty() && !label.equalsIgnoreCase(above);
        heading(label, nested);
        if (isNamedByItsGroup(inside) && !above.isEmpty()) {
            table(inside.get(0));
            inside = inside.subList(1, inside.size());
        }
        level(inside, nested || titled);
        if (titled) {
            endFacts();
        }
    }

    /** A group that starts with its only list is the heading of that list. */
    private static boolean isNamedByItsGroup(List<FormValue> inside) {
        return inside.get(0).kind() == Kind.TABLE && inside.stream().skip(1).noneMatch(it -> it.kind() == Kind.TABLE);
    }

    /** A list whose rows are all empty has no columns. */
    private void table(FormValue list) {
        add(list.columns().isEmpty() ? new AnswerBlock.Text("—", false) : new AnswerBlock.Table(list));
    }

    private void heading(String text, boolean minor) {
        if (!text.isEmpty() && !text.equalsIgnoreCase(above)) {
            add(text.endsWith("?") ? new AnswerBlock.Label(text) : new AnswerBlock.Heading(text, minor));
            above = text;
        }
    }

    private void label(String text) {
        if (!text.isEmpty() && !text.equalsIgnoreCase(above)) {
            add(new AnswerBlock.Label(text));
        }
    }

    private void add(AnswerBlock block) {
        endFacts();
        blocks.add(block);
        above = "";
    }

    private void endFacts() {
        if (!facts.isEmpty()) {
            blocks.add(new AnswerBlock.Facts(List.copyOf(facts)));
            facts.clear();
        }
    }
}
