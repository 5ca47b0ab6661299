package org.hito.council.decision.web;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionFilter;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.decision.DecisionWarnings;
import org.hito.council.decision.ElectionWinners;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.identity.People;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.print.PdfPrinter;
import org.hito.platform.print.PdfSheet;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Prints the decision register as a PDF: the filter, who printed it and when, and one line per decision. */
@Component
class DecisionRegisterPdf {

    /** The maximum number of lines; the PDF says so if there are more. */
    private static final int LONGEST = 500;

    /** One decision, formatted for printing. */
    public record Line(
            String title,
            String about,
            String outcome,
            String day,
            String way,
            String votes,
            @Nullable String note,
            String review,
            boolean warned) {}

    private final DecisionRegister register;
    private final ElectionWinners electionWinners;
    private final PdfPrinter printer;
    private final People people;
    private final Bodies bodies;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;
    private final Clock clock;
    private final DecisionWarnings warnings;
    private final DisputedDecisions disputes;

    DecisionRegisterPdf(
            DecisionRegister register,
            ElectionWinners electionWinners,
            PdfPrinter printer,
            People people,
            Bodies bodies,
            DateFormatter dateFormatter,
            MessageSource texts,
            Clock clock,
            DecisionWarnings warnings,
            DisputedDecisions disputes) {
        this.warnings = warnings;
        this.register = register;
        this.electionWinners = electionWinners;
        this.printer = printer;
        this.people = people;
        this.bodies = bodies;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
        this.clock = clock;
        this.disputes = disputes;
    }

    byte[] print(DecisionFilter filter) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Locale language = LocaleContextHolder.getLocale();
        List<Decision> found = new ArrayList<>();
        String next = null;
        do {
            PageOf<Decision> page = register.page(filter, next, Math.min(PageLimit.MAX, LONGEST - found.size()));
            found.addAll(page.items());
            next = page.next();
        } while (next != null && found.size() < LONGEST);
        Map<UUID, List<String>> chosen = electionWinners.all(found);
        Map<UUID, String> warned = warnings.of(found);
        Map<UUID, DisputeView> disputed = disputes.of(found);
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("language", language.getLanguage());
        values.put("asked", describeFilter(filter));
        values.put(
                "lines",
                found.stream()
                        .map(it -> line(it, chosen.get(it.id()), warned.containsKey(it.id()), disputed.get(it.id())))
                        .toList());
        values.put("warned", !warned.isEmpty());
        values.put(
                "made",
                message(
                        "council.sheet.made",
                        dateFormatter.moment(now),
                        people.current().displayName()));
        values.put("more", next == null ? "" : message("council.sheet.more", found.size()));
        UUID id = UUID.nameUUIDFromBytes((language + " " + now + " " + filter).getBytes(StandardCharsets.UTF_8));
        return printer.print(new PdfSheet("council/decisions-sheet", values, language, id, now));
    }

    /** Returns each active filter as "label: value". */
    private List<String> describeFilter(DecisionFilter filter) {
        List<String> filters = new ArrayList<>();
        add(filters, "q", filter.text());
        add(filters, "outcome", filter.outcome() == null ? null : message("status." + filter.outcome()));
        add(filters, "body", filter.body() == null ? null : body(filter.body()));
        add(filters, "initiative", filter.initiative() == null ? null : initiative(filter.initiative()));
        add(filters, "from", filter.from() == null ? null : dateFormatter.day(filter.from()));
        add(filters, "to", filter.to() == null ? null : dateFormatter.day(filter.to()));
        add(filters, "review", filter.review() == null ? null : message("council.decisions.review." + filter.review()));
        return filters;
    }

    private void add(List<String> filters, String name, @Nullable String value) {
        if (value != null) {
            filters.add(message("council.decisions." + name) + ": " + value);
        }
    }

    private String body(UUID id) {
        return bodies.all().stream()
                .filter(it -> it.id().equals(id))
                .map(Body::name)
                .findFirst()
                .orElse(id.toString());
    }

    /** Returns the initiative's name only if the user can see a decision about it; otherwise its id. */
    private String initiative(UUID id) {
        return register.page(new DecisionFilter(null, id, null, null, null, null, null), null, 1).items().stream()
                .map(Decision::initiative)
                .filter(Objects::nonNull)
                .map(Decision.About::name)
                .findFirst()
                .orElse(id.toString());
    }

    private Line line(Decision it, @Nullable List<String> chosen, boolean warned, @Nullable DisputeView dispute) {
        Decision.About about = it.initiative();
        return new Line(
                it.title(),
                (about == null ? "" : about.reference() + " · " + about.name() + " · ") + it.bodyName(),
                outcome(it, chosen)
                        + (it.conditions() == 0
                                ? ""
                                : ", " + message("council.decision.conditions", it.conditions(), it.pending())),
                dateFormatter.day(it.decidedAt()),
                message(it.inSession() ? "council.decision.in-session" : "council.decision.in-writing"),
                votes(it)
                        + (it.recordedByOthers() == 0
                                ? ""
                                : ". " + message("council.recorded.by-others", it.recordedByOthers()))
                        + (dispute == null ? "" : ". " + dispute.text()),
                note(it),
                review(it.review()),
                warned);
    }

    private String outcome(Decision it, @Nullable List<String> chosen) {
        if (chosen == null) {
            return message("status." + it.outcome());
        }
        return chosen.isEmpty()
                ? message("status.NOT_CHOSEN")
                : message("council.choice.outcome", String.join("; ", chosen));
    }

    private String votes(Decision it) {
        return it.votes().entrySet().stream()
                .filter(vote -> vote.getValue() > 0)
                .map(vote -> message("Vote." + vote.getKey()) + " " + vote.getValue())
                .collect(Collectors.joining(", "));
    }

    private @Nullable String note(Decision it) {
        Decision.Link older = it.supersedes();
        Decision.Link newer = it.supersededBy();
        if (newer != null) {
            return message(it.superseded() ? "council.decision.superseded" : "council.decision.again") + " "
                    + newer.title();
        }
        return older == null
                ? null
                : message(older.isDecided() ? "council.decision.supersedes" : "council.decision.corrects") + " "
                        + older.title();
    }

    private String review(Decision.@Nullable Review review) {
        LocalDate due = review == null ? null : review.due();
        return due == null ? message("council.review.none") : dateFormatter.day(due);
    }

    private String message(String key, Object... values) {
        return texts.getMessage(key, values, LocaleContextHolder.getLocale());
    }
}
