package org.hito.creation.progress;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.creation.check.MilestoneRequirements;
import org.hito.creation.check.Requirement;
import org.hito.creation.progress.PhaseView.Check;
import org.hito.creation.progress.PhaseView.Link;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Phase;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.task.routing.ReleaseClaimedTask;
import org.hito.workflow.task.routing.ReleaseClaimedTask.Offer;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the page of a phase. The caller checks that the user can see the initiative. */
@Component
public class PhaseViews {

    private final InitiativeAccess access;
    private final ProgressReader reader;
    private final StepRows stepRows;
    private final MilestoneRequirements requirements;
    private final PhaseStatusTexts statusTexts;
    private final CommunityCalendar calendar;
    private final MessageSource messages;
    private final ReleaseClaimedTask release;

    PhaseViews(
            InitiativeAccess access,
            ProgressReader reader,
            StepRows stepRows,
            MilestoneRequirements requirements,
            PhaseStatusTexts statusTexts,
            CommunityCalendar calendar,
            MessageSource messages,
            ReleaseClaimedTask release) {
        this.access = access;
        this.reader = reader;
        this.stepRows = stepRows;
        this.requirements = requirements;
        this.statusTexts = statusTexts;
        this.calendar = calendar;
        this.messages = messages;
        this.release = release;
    }

    /** The phase that a path names. */
    public static Phase phase(String name) {
        return Stream.of(Phase.values())
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.phase.unknown"));
    }

    /** The phase that leads the overview. Empty unless the initiative is in creation. */
    public Optional<PhaseView> current(Initiative initiative) {
        return WritablePhases.current(initiative).map(it -> page(initiative, it));
    }

    public PhaseView page(Initiative initiative, Phase phase) {
        PhaseView view = of(initiative, phase);
        Map<String, Offer> offers = new HashMap<>();
        view.rows().stream()
                .flatMap(it -> Stream.ofNullable(it.claimed()))
                .forEach(it -> offers.put(it.id(), release.offer(it)));
        return view.withReleaseOffers(offers);
    }

    /** Without the offers to release claimed tasks, which only the page shows. */
    public PhaseView of(Initiative initiative, Phase phase) {
        PhaseProgress progress = reader.of(initiative, phase);
        InitiativeAccess.Sight sight = access.sight(initiative);
        if (sight.submittedOnly()) {
            return new PhaseView(
                    progress.milestone(),
                    progress.count(),
                    null,
                    null,
                    List.of(),
                    List.of(),
                    Map.of(),
                    null,
                    calendar.today(),
                    Map.of());
        }
        List<StepRow> rows = stepRows.of(progress);
        Optional<StepRow> next = NextStepRule.among(rows);
        Map<Phase, String> phases = new EnumMap<>(Phase.class);
        Stream.of(Phase.values()).forEach(it -> phases.put(it, PhaseView.path(initiative, it)));
        return new PhaseView(
                progress.milestone(),
                progress.count(),
                next.filter(it -> it.state() == StepState.OPEN).isPresent()
                        ? statusTexts.ofLoop(progress).orElse(null)
                        : statusTexts.of(progress, rows),
                next.map(this::button).or(() -> nextPhase(initiative, phase)).orElse(null),
                rows,
                requirements.of(initiative, phase, progress.definition()).stream()
                        .map(it -> check(initiative, it, rows))
                        .toList(),
                phases,
                sight == InitiativeAccess.Sight.TEAM ? PhaseView.questionsPath(initiative, phase) : null,
                calendar.today(),
                Map.of());
    }

    /** Only the rows of the page. The caller checks that the user is in the team. */
    public List<StepRow> rows(Initiative initiative, Phase phase) {
        return stepRows.of(reader.of(initiative, phase));
    }

    private Link button(StepRow row) {
        return new Link(
                row.state() == StepState.OPEN ? row.title() : text("phase.next." + row.state(), row.title()),
                row.url());
    }

    private Optional<Link> nextPhase(Initiative initiative, Phase phase) {
        return phase.next()
                .filter(it -> !initiative.milestone(phase).status().approved()
                        && WritablePhases.permission(initiative, it).isGranted())
                .filter(it -> access.sight(initiative) == InitiativeAccess.Sight.TEAM)
                .map(it -> new Link(text("phase.next.phase", it.numeral()), PhaseView.path(initiative, it)));
    }

    private Check check(Initiative initiative, Requirement requirement, List<StepRow> rows) {
        String form = requirement.step();
        Optional<StepRow> row =
                rows.stream().filter(it -> it.step().form().equals(form)).findFirst();
        // The step can also belong to an earlier phase that is still open.
        String url = form == null ? requirement.url() : PhaseStep.path(initiative.id(), form) + "?correct=true";
        String label = row.map(StepRow::title).orElseGet(() -> text("phase.check.resolve"));
        return new Check(
                requirement.text(),
                requirement.figures(),
                requirement.state(),
                row.map(it -> it.step().name()).orElse(form),
                url == null ? null : new Link(label, url));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
