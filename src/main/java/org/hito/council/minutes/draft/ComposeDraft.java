package org.hito.council.minutes.draft;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.council.minutes.CanonicalMinutesText;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.actionitem.ActionItem;
import org.hito.council.minutes.text.FollowUpSection;
import org.hito.council.minutes.text.MinutesFormatter;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Merges the text that a session's chair and secretary wrote into the generated minutes. Their text appears
 * untranslated in both the Spanish and the English version.
 */
@Component
public class ComposeDraft {

    private static final Locale OF_RECORD = Locale.forLanguageTag("es");

    private final MessageSource texts;
    private final People people;
    private final CommunityCalendar calendar;

    ComposeDraft(MessageSource texts, People people, CommunityCalendar calendar) {
        this.texts = texts;
        this.people = people;
        this.calendar = calendar;
    }

    /** @param points in their order in the minutes */
    public CanonicalMinutesText.Bilingual compose(
            CanonicalMinutesText.Bilingual record, List<DraftPoint> points, List<ActionItem> tasks) {
        Map<UUID, String> names = names(tasks);
        Set<DraftPoint> renamed = points.stream()
                .filter(it -> !it.outsideAgenda() && it.isRenamed(title(record, it.number())))
                .collect(Collectors.toSet());
        return new CanonicalMinutesText.Bilingual(
                compose(record.es(), points, renamed, tasks, new MinutesFormatter(texts, OF_RECORD, calendar, names)),
                compose(
                        record.en(),
                        points,
                        renamed,
                        tasks,
                        new MinutesFormatter(texts, Locale.ENGLISH, calendar, names)));
    }

    /** Returns the generated title of an agenda item. */
    String title(CanonicalMinutesText.Bilingual record, int number) {
        DraftLabels draftLabels = new DraftLabels(texts, OF_RECORD);
        return number == DraftPoint.BESIDE
                ? draftLabels.message("beside")
                : of(record.es(), number)
                        .get(0)
                        .heading()
                        .substring(draftLabels.heading(number, "").length());
    }

    String otherBusinessTitle(String title, Locale language) {
        return new DraftLabels(texts, language).otherBusinessTitle(title);
    }

    /** Returns the generated parts about an agenda item. */
    List<Part> of(MinutesText record, int number) {
        return record.parts().stream()
                .filter(it -> Objects.equals(it.point(), number))
                .toList();
    }

    private Map<UUID, String> names(List<ActionItem> tasks) {
        return people
                .all(tasks.stream()
                        .map(it -> it.what().person())
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet()))
                .values()
                .stream()
                .collect(Collectors.toMap(PersonView::id, PersonView::displayName));
    }

    private MinutesText compose(
            MinutesText record,
            List<DraftPoint> points,
            Set<DraftPoint> renamed,
            List<ActionItem> tasks,
            MinutesFormatter minutesFormatter) {
        DraftLabels draftLabels = new DraftLabels(texts, minutesFormatter.locale());
        List<Part> parts = record.parts();
        int from = IntStream.range(0, parts.size())
                .filter(i -> parts.get(i).point() != null || parts.get(i).section() == MinutesText.Section.FOLLOW_UP)
                .findFirst()
                .orElse(parts.size() - 1);
        List<Part> written = new ArrayList<>(parts.subList(0, from));
        points.forEach(point ->
                written.addAll(withEdits(of(record, point.number()), point, renamed.contains(point), draftLabels)));

        FollowUpSection.withTasks(record, tasks, minutesFormatter).ifPresent(written::add);
        parts.subList(from, parts.size()).stream()
                .filter(it -> it.point() == null && it.section() != MinutesText.Section.FOLLOW_UP)
                .forEach(written::add);
        return new MinutesText(record.title(), record.body(), written, record.annex());
    }

    private static List<Part> withEdits(List<Part> record, DraftPoint point, boolean renamed, DraftLabels draftLabels) {
        DraftPoint.Wording wording = point.wording();
        if (wording == null) {
            return record;
        }
        List<Part> recommendations = new ArrayList<>();
        if (!wording.recommendations().isEmpty()) {
            List<String> lines = wording.recommendations().lines().toList();
            recommendations.add(
                    new Part(3, draftLabels.message("recommendations"), List.of(), lines, null, point.number()));
        }

        List<String> discussed = wording.discussed()
                .lines()
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .toList();
        if (point.outsideAgenda()) {
            return discussed.isEmpty() && recommendations.isEmpty()
                    ? List.of()
                    : Stream.concat(
                                    Stream.of(new Part(
                                            2,
                                            draftLabels.otherBusinessTitle(wording.title()),
                                            List.of(),
                                            discussed,
                                            null,
                                            point.number())),
                                    recommendations.stream())
                            .toList();
        }
        List<Part> parts = new ArrayList<>(record);
        if (renamed) {
            parts.set(0, record.get(0).withHeading(draftLabels.heading(point.number(), wording.title())));
        }
        if (!discussed.isEmpty()) {
            // After the question and before its outcome.
            parts.add(1, new Part(3, draftLabels.message("discussed"), List.of(), discussed, null, point.number()));
        }
        parts.addAll(recommendations);
        return parts;
    }
}
