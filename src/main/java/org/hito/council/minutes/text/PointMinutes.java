package org.hito.council.minutes.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.item.FrozenText;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.round.Round;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;

/** Writes the section of the minutes on one agenda item: a summary of the matter, then the decision. */
public final class PointMinutes {

    /** The voting log has the full text of a longer question. */
    static final int SUMMARY_LINES = 3;

    private final MinutesSources sources;
    private final AgendaPoint point;
    private final Item item;
    private final MinutesFormatter formatter;

    public PointMinutes(MinutesSources sources, AgendaPoint point, MinutesFormatter formatter) {
        this.sources = sources;
        this.point = point;
        this.item = Objects.requireNonNull(sources.items().get(point.item()));
        this.formatter = formatter;
    }

    public List<Part> write() {
        if (point.status() == AgendaStatus.WAITING || point.status() == AgendaStatus.LEFT_OUT) {
            String grounds = point.grounds() == null
                    ? ""
                    : " " + formatter.message("grounds", MinutesFormatter.sentence(point.grounds()));
            return List.of(opening(Stream.concat(
                            Stream.of(formatter.message("left-out") + grounds),
                            sources.round(point).stream()
                                    .flatMap(it -> new VoteStatements(sources, it, formatter).write().stream()))
                    .toList()));
        }
        if (point.slot().last()) {
            return List.of(opening(List.of(formatter.message("any-other"))));
        }
        if (sources.body().advisory()) {
            return List.of(opening(summary()));
        }
        return List.of(
                opening(summary()),
                formatter
                        .part(point.heard() ? "conclusion" : "resolution", decision())
                        .of(point.number()));
    }

    private Part opening(List<String> sentences) {
        return new Part(
                2,
                formatter.message("point", SessionMinutes.number(point.number()), sources.title(point, formatter)),
                List.of(),
                sentences,
                null,
                point.number());
    }

    private List<String> summary() {
        if (sources.approvals().contains(item.id())) {
            return List.of(formatter.message("summary.minutes"));
        }
        List<String> lines = new ArrayList<>(question());
        String context = context();
        if (!context.isEmpty()) {
            lines.add(context);
        }
        return lines;
    }

    private String context() {
        List<String> sentences = new ArrayList<>();
        Optional.ofNullable(item.initiative())
                .map(sources.initiatives()::get)
                .filter(it -> !point.title().contains(it))
                .ifPresent(it -> sentences.add(formatter.message("summary.initiative", it)));
        if (point.slot().presenter() != null) {
            sentences.add(MinutesFormatter.sentence(
                    formatter.message("summary.presenter", point.slot().presenter())));
        }
        if (item.submission() > 1) {
            sentences.add(formatter.count("summary.resubmitted", item.submission() - 1));
        }
        if (!item.parties().isEmpty()) {
            sentences.add(
                    MinutesFormatter.sentence(formatter.message("summary.parties", formatter.list(item.parties()))));
        }
        return String.join(" ", sentences);
    }

    /** Quotes the request, because its claims are the submitter's and not those of the people who sign. */
    private List<String> question() {
        List<String> lines = sources.question(item, formatter);
        if (point.heard() || lines.isEmpty()) {
            return lines;
        }
        if (item.aboutRequest()) {
            String asked = Stream.concat(Stream.of(lines.get(0)), FrozenText.firstList(item.text()).stream())
                    .map(MinutesFormatter::sentence)
                    .collect(Collectors.joining(" "));
            return List.of(formatter.message("summary.request", formatter.quote(asked)));
        }
        boolean whole = lines.size() <= SUMMARY_LINES || point.round() == null;
        // A shortened text stops before a list, so that none is cut short.
        String quoted = (whole
                        ? lines.stream()
                        : lines.stream()
                                .limit(SUMMARY_LINES)
                                .takeWhile(it -> !it.endsWith(":") && !it.startsWith(FrozenText.BULLET)))
                .map(MinutesFormatter::sentence)
                .collect(Collectors.joining(" "));
        if (!whole && item.kind() == ItemKind.MILESTONE) {
            // The text of a milestone ends with what the council is asked to do.
            quoted += " […] " + lines.getLast();
        }
        String request = quoted.isEmpty() ? "" : formatter.message("summary.request", formatter.quote(quoted));
        return List.of(whole ? request : (request + " " + formatter.message("asked.in-annex")).strip());
    }

    private List<String> decision() {
        if (point.heard()) {
            return List.of(formatter.message("noted"));
        }
        Round round = sources.round(point).orElse(null);
        if (round == null) {
            return List.of(formatter.message("undecided.quorum") + " "
                    + formatter.count("rule.unopened", point.present(), point.needed()));
        }
        List<String> lines = new ArrayList<>();
        lines.add(new DecisionText(round, formatter).write());
        lines.addAll(new VoteStatements(sources, round, formatter).write());
        return lines;
    }
}
