package org.hito.creation.route;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.browser.ListPage;

/** Somebody opens a page, and decides what the changes of its source leave to her. Then it must show what she means. */
final class SourceReview {

    private final ListPage page;
    private final MeantList list;
    private final Chance chance;
    private final Story story;

    /** A correction shows the answers as they were, until she takes its changes. */
    private final Map<Row, String> answeredNames = new HashMap<>();

    SourceReview(ListPage page, MeantList list, Chance chance, Story story) {
        this.page = page;
        this.list = list;
        this.chance = chance;
        this.story = story;
    }

    void run() {
        if (list.done) {
            list.rows.forEach(it -> answeredNames.put(it, list.name(it)));
            if (!page.names().equals(list.names())) {
                story.fault("the completed step has the rows %s instead of %s", page.names(), list.names());
            }
        }
        MeantList.Followed followed = list.follow();
        story.events.addAll(followed.events());
        decide(followed);
        if (followed.orderIsOpen() && page.arrange(list.names())) {
            list.moved();
            story.tell("  puts the rows in the order %s", list.names());
        }
        compare();
    }

    private void decide(MeantList.Followed followed) {
        List<MeantList.Conflict> taken = new ArrayList<>(followed.conflicts());
        taken.removeIf(this::keepsCell);
        List<Row> dropped = new ArrayList<>(followed.orphans());
        dropped.removeIf(this::keepsRow);
        if (page.offersChanges() || !page.questions().isEmpty()) {
            page.applyAnswers();
        }
        taken.forEach(it -> it.row().set(it.key(), it.theirs()));
        for (Row row : dropped) {
            if (stillTakesPart(row) && page.names().contains(list.name(row))) {
                page.remove(list.name(row));
            }
            list.remove(row);
        }
    }

    private boolean keepsCell(MeantList.Conflict conflict) {
        Row row = conflict.row();
        boolean keep = chance.percent(50);
        story.tell(
                keep ? Event.CHOSE_OWN_VALUE : Event.CHOSE_SOURCE_VALUE,
                "  has %s «%s» in «%s» against the source's «%s», and chooses the %s",
                conflict.key(),
                row.get(conflict.key()),
                list.name(row),
                conflict.theirs(),
                keep ? "first" : "second");
        if (!page.answer(shownName(row), conflict.key(), keep)) {
            story.fault("the page does not ask about that cell");
        }
        return keep;
    }

    private boolean keepsRow(Row row) {
        boolean keep = !stillTakesPart(row) && chance.percent(50);
        story.tell(
                keep ? Event.KEPT_ROW_WITHOUT_SOURCE : Event.REMOVED_ROW_WITHOUT_SOURCE,
                "  %s «%s», whose source is gone",
                keep ? "keeps" : "removes",
                list.name(row));
        if (!page.answer(shownName(row), list.step.key(), keep) && !stillTakesPart(row)) {
            story.fault("the page does not ask about that row");
        }
        row.lostSource = row.source;
        row.source = null;
        return keep;
    }

    /** An actor that was left out stays for its commitment, so Hito need not ask. She removes the commitment too. */
    private boolean stillTakesPart(Row row) {
        return list.step == Storylines.COMMITMENTS
                && MeantList.ids(list.answers).contains(row.id);
    }

    private String shownName(Row row) {
        return answeredNames.getOrDefault(row, list.name(row));
    }

    private void compare() {
        page.questions().forEach(it -> story.fault("the page asks without a reason: %s", it));
        List<String> names = page.names();
        if (!names.equals(list.names())) {
            story.fault("the page shows the rows %s instead of %s", names, list.names());
        }
        list.rows.stream().filter(it -> names.contains(list.name(it))).forEach(this::compare);
    }

    private void compare(Row row) {
        for (Column column : list.step.columns()) {
            String shown = page.cell(list.name(row), column.key());
            String meant = row.get(column.key());
            if (!shown.equals(meant)) {
                story.fault("«%s» shows %s «%s» instead of «%s»", list.name(row), column.key(), shown, meant);
            }
        }
    }
}
