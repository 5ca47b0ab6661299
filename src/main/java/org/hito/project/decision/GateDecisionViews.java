package org.hito.project.decision;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.RoundList;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.team.DirectorChanges;
import org.hito.initiative.team.DirectorChanges.DirectorChange;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.project.assessment.Assessment;
import org.hito.project.assessment.GateFacts;
import org.hito.project.assessment.GateWarning;
import org.hito.project.document.GateFactTexts;
import org.hito.project.document.ProjectTexts;
import org.hito.project.register.GateOutcome;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Converts stored gate decisions to what their readers see. */
@Component
class GateDecisionViews {

    private final RoundList rounds;
    private final DirectorChanges directorChanges;
    private final People people;
    private final GateFactTexts factTexts;
    private final ProjectTexts texts;
    private final JsonMapper json;

    GateDecisionViews(
            RoundList rounds,
            DirectorChanges directorChanges,
            People people,
            GateFactTexts factTexts,
            ProjectTexts texts,
            JsonMapper json) {
        this.rounds = rounds;
        this.directorChanges = directorChanges;
        this.people = people;
        this.factTexts = factTexts;
        this.texts = texts;
        this.json = json;
    }

    List<GateDecisionView> of(List<GateRow> rows) {
        if (rows.isEmpty()) {
            return List.of();
        }
        List<UUID> items =
                rows.stream().flatMap(it -> Stream.ofNullable(it.item())).toList();
        Set<UUID> visible = items.isEmpty() ? Set.of() : rounds.visibleAmong(items);
        Function<GateRow, @Nullable String> deciders = deciders(rows);
        return rows.stream()
                .map(it -> view(it, deciders.apply(it), it.item() != null && visible.contains(it.item())))
                .toList();
    }

    private GateDecisionView view(GateRow row, @Nullable String decider, boolean opensVote) {
        return new GateDecisionView(
                row.project(),
                row.name(),
                row.reference(),
                row.initiative(),
                row.initiativeName(),
                row.number(),
                row.gate(),
                row.outcome(),
                row.at(),
                decider,
                opensVote ? row.round() : null,
                row.grounds(),
                row.heldUntil(),
                NormalisedNumbers.number(row.released()),
                row.outcome() == GateOutcome.KILL
                        ? null
                        : assessment(row).map(Assessment::score).orElse(null),
                warnings(row).stream()
                        .map(it -> new GateDecisionView.Warning(it, it.criterion(), factTexts.warning(it)))
                        .toList(),
                read(row.facts(), GateFacts.class).orElse(null),
                row.beforeGate(),
                row.rework());
    }

    /** An acting director is named together with the director. */
    private Function<GateRow, @Nullable String> deciders(List<GateRow> rows) {
        List<DirectorChange> terms = directorChanges.actingDirectorTerms(
                rows.stream().map(GateRow::initiative).collect(Collectors.toSet()));
        Map<UUID, PersonView> directors = terms.isEmpty()
                ? Map.of()
                : people.all(terms.stream().map(DirectorChange::insteadOf).collect(Collectors.toSet()));
        return row -> Optional.ofNullable(row.decidedBy())
                .flatMap(it -> DirectorChanges.actedFor(terms, row.initiative(), it, row.at()))
                .map(directors::get)
                .map(it -> texts.text("initiative.acted-for", String.valueOf(row.decider()), it.displayName()))
                .orElse(row.decider());
    }

    Optional<Assessment> assessment(GateRow row) {
        return read(row.finding(), Assessment.class);
    }

    static List<GateWarning> warnings(GateRow row) {
        List<String> stored = Objects.requireNonNullElse(row.warnings(), List.of());
        return Stream.of(GateWarning.values())
                .filter(it -> stored.contains(it.name()))
                .toList();
    }

    /** A damaged value counts as absent. The tamper check reports it. */
    private <T> Optional<T> read(@Nullable String stored, Class<T> type) {
        try {
            return stored == null ? Optional.empty() : Optional.ofNullable(json.readValue(stored, type));
        } catch (JacksonException damaged) {
            return Optional.empty();
        }
    }
}
