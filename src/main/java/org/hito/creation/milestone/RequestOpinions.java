package org.hito.creation.milestone;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.advisory.AdviceQuestion;
import org.hito.council.advisory.AskAdvisers;
import org.hito.council.body.Bodies;
import org.hito.council.item.ItemDocument;
import org.hito.creation.dossier.Dossiers;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.task.answer.DoneStep;
import org.hito.workflow.task.answer.StepAnswers;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;

/**
 * Asks an initiative's advisory council for its members' opinions on the action plan. Does nothing if the initiative
 * has no advisory council, or if that council has no members.
 */
@Component
public class RequestOpinions {

    private static final String PLAN = "plan-actions";

    private final Initiatives initiatives;
    private final Dossiers dossiers;
    private final FrozenDossiers frozen;
    private final MilestoneItemTexts milestoneItemTexts;
    private final Bodies bodies;
    private final AskAdvisers askAdvisers;
    private final WorkingDays days;
    private final MessageSource messages;
    private final Clock clock;
    private final StepAnswers answers;

    RequestOpinions(
            Initiatives initiatives,
            Dossiers dossiers,
            FrozenDossiers frozen,
            MilestoneItemTexts milestoneItemTexts,
            Bodies bodies,
            AskAdvisers askAdvisers,
            WorkingDays days,
            MessageSource messages,
            Clock clock,
            StepAnswers answers) {
        this.initiatives = initiatives;
        this.dossiers = dossiers;
        this.frozen = frozen;
        this.milestoneItemTexts = milestoneItemTexts;
        this.bodies = bodies;
        this.askAdvisers = askAdvisers;
        this.days = days;
        this.messages = messages;
        this.clock = clock;
        this.answers = answers;
    }

    /** @return the request, or empty where nobody can be asked */
    @Transactional(propagation = Propagation.MANDATORY)
    public Optional<UUID> execute(UUID id, Phase phase) {
        Initiative initiative = initiatives.get(id);
        UUID body = initiative.advisoryBody();
        if (body == null) {
            return Optional.empty();
        }
        int open = bodies.get(body).rule().workingDaysOpen();
        return askAdvisers.execute(new AdviceQuestion(
                body,
                id,
                phase,
                null,
                text("creation.advice.title", initiative.name()),
                plan(id, phase),
                documents(id, phase),
                days.endOfWorkingDay(open, clock.instant())));
    }

    /** Summarises the plan in a few lines for the question, because advisers cannot read drafts. */
    private String plan(UUID initiative, Phase phase) {
        List<String> lines = new ArrayList<>();
        lines.add(text("creation.advice.question"));
        dossiers.newest(initiative, phase, PLAN).ifPresent(entry -> {
            lines.add(text("creation.advice.strategies"));
            entry.data().path("strategies").forEach(it -> lines.add("• " + word(it, "strategy")));
            lines.add(text("creation.advice.actions"));
            entry.data()
                    .path("actions")
                    .forEach(it -> lines.add("• "
                            + text(
                                    "creation.advice.action",
                                    word(it, "action"),
                                    word(it, "deliverable"),
                                    word(it, "owner"))));
        });
        List<DoneStep> own = answers.own(dossiers.entries(initiative, phase));
        if (!own.isEmpty()) {
            lines.add(text("creation.advice.steps"));
            own.forEach(it -> lines.addAll(it.lines(text("reviews.outdated"))));
        }
        return String.join("\n", lines);
    }

    /** The submitted dossiers of earlier phases, which advisers may read. */
    private List<ItemDocument> documents(UUID initiative, Phase phase) {
        List<FrozenDossier> all = frozen.of(initiative);
        return Arrays.stream(Phase.values())
                .filter(it -> it.compareTo(phase) < 0)
                .map(it -> all.stream()
                        .filter(dossier -> dossier.phase() == it)
                        .reduce((earlier, later) -> later)
                        .orElse(null))
                .filter(Objects::nonNull)
                .map(it -> new ItemDocument(
                        milestoneItemTexts.documentName(it.phase(), it.round()),
                        "/initiatives/%s/dossier?phase=%s&round=%d".formatted(initiative, it.phase(), it.round()),
                        it.sha256()))
                .toList();
    }

    private static String word(JsonNode row, String key) {
        return row.path(key).asString("");
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
