package org.hito.council.body;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.VoteCall;
import org.hito.identity.People;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Shows a warning on tasks that submit something to an initiative's council, if that council has too few voters to
 * reach its quorum.
 */
@Component
class QuorumWarning implements TaskAside {

    private static final Set<String> SUBMISSIONS = Set.of("submit-milestone", "plan-year", "report-year");
    /** Goes to the council only if the amount that the form asks for is large. */
    private static final String PROJECT = "formulate-project";

    private static final VoteCall WRITTEN_VOTE = new VoteCall(false, false);

    private final Initiatives initiatives;
    private final Bodies bodies;
    private final People people;
    private final MessageSource texts;

    QuorumWarning(Initiatives initiatives, Bodies bodies, People people, MessageSource texts) {
        this.initiatives = initiatives;
        this.bodies = bodies;
        this.people = people;
        this.texts = texts;
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        return List.of();
    }

    @Override
    public List<String> warnings(TaskFacts task) {
        boolean project = task.form().equals(PROJECT);
        if (!(project || SUBMISSIONS.contains(task.form())) || task.initiative() == null) {
            return List.of();
        }
        return obstacle(initiatives.get(task.initiativeId()))
                .map(it -> it.in(texts, LocaleContextHolder.getLocale()))
                .map(it -> project
                        ? texts.getMessage(
                                "council.warning.large-project", new Object[] {it}, LocaleContextHolder.getLocale())
                        : it)
                .stream()
                .toList();
    }

    private Optional<RuleMessage> obstacle(Initiative initiative) {
        UUID id = initiative.body();
        if (id == null) {
            return Optional.of(RuleMessage.of("problem.no-deciding-body"));
        }
        Body council = bodies.get(id);
        List<UUID> holders = bodies.seats(id).stream()
                .flatMap(it -> Stream.ofNullable(it.holder()))
                .filter(it -> !initiative.directors().contains(it))
                .toList();
        long voters = people.all(holders).values().stream()
                .filter(it -> it.enabled() && !it.oversees())
                .count();
        int needed = Math.max(1, council.rule().quorumOf(holders.size(), WRITTEN_VOTE));
        return voters < needed
                ? Optional.of(RuleMessage.of("council.warning.no-quorum", council.name(), voters, needed))
                : Optional.empty();
    }
}
