package org.hito.council.minutes.text;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.MinutesCopies;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.MinutesText.Table;
import org.hito.council.minutes.actionitem.ActionItem;
import org.hito.council.minutes.actionitem.ActionItemDetails;
import org.hito.council.session.AgendaPoint;
import org.jspecify.annotations.Nullable;

/**
 * Builds the section of the minutes that follows the agenda items: one table of the conditions that were adopted and the
 * action items that were agreed.
 */
public final class FollowUpSection {

    private FollowUpSection() {}

    public static Part ofConditions(MinutesSources sources, MinutesFormatter formatter) {
        List<List<String>> rows = new ArrayList<>();
        for (AgendaPoint point : sources.session().agenda()) {
            sources.round(point)
                    .map(it -> sources.conditions().get(it.id()))
                    .orElse(List.of())
                    .forEach(it -> rows.add(row(
                            it.text(), "condition", point.number(), formatter.name(it.owner()), it.due(), formatter)));
        }
        return section(rows, formatter);
    }

    /** Adds the action items. A draft of an earlier release has no such section, and gets one only if there are any. */
    public static Optional<Part> withTasks(MinutesText generated, List<ActionItem> tasks, MinutesFormatter formatter) {
        if (tasks.isEmpty()) {
            return find(generated);
        }
        List<List<String>> rows = new ArrayList<>(
                find(generated).map(Part::table).map(Table::rows).orElse(List.of()));
        for (ActionItem task : tasks) {
            ActionItemDetails actionItemDetails = task.what();
            String owner = actionItemDetails.person() == null
                    ? Objects.requireNonNullElse(actionItemDetails.name(), "")
                    : formatter.name(actionItemDetails.person());
            rows.add(row(actionItemDetails.text(), "task", task.point(), owner, actionItemDetails.until(), formatter));
        }
        return Optional.of(section(rows, formatter));
    }

    /** Only the rows of these points; empty if they have none. */
    public static Optional<Part> extract(MinutesText text, Set<Integer> points) {
        List<String> numbers = points.stream().map(SessionMinutes::number).toList();
        return find(text)
                .flatMap(part -> Optional.ofNullable(part.table())
                        .map(table -> new Table(
                                table.columns(),
                                table.rows().stream()
                                        .filter(it -> numbers.contains(it.get(MinutesCopies.POINT_COLUMN)))
                                        .toList()))
                        .filter(table -> !table.rows().isEmpty())
                        .map(table -> section(part.heading(), List.of(), table)));
    }

    private static Optional<Part> find(MinutesText text) {
        return text.parts().stream()
                .filter(it -> it.section() == MinutesText.Section.FOLLOW_UP)
                .findFirst();
    }

    private static List<String> row(
            String text, String kind, int point, String owner, LocalDate due, MinutesFormatter formatter) {
        return List.of(
                MinutesFormatter.line(text),
                formatter.message("follow-up." + kind),
                point == DraftPoint.BESIDE ? formatter.message("follow-up.other") : SessionMinutes.number(point),
                owner,
                formatter.day(due));
    }

    private static Part section(List<List<String>> rows, MinutesFormatter formatter) {
        return rows.isEmpty()
                ? section(formatter.message("follow-up"), List.of(formatter.message("follow-up.none")), null)
                : section(
                        formatter.message("follow-up"),
                        List.of(),
                        formatter.table(rows, "description", "kind", "point", "owner", "due"));
    }

    private static Part section(String heading, List<String> sentences, @Nullable Table table) {
        return new Part(2, heading, List.of(), sentences, table, null, MinutesText.Section.FOLLOW_UP);
    }
}
