package org.hito.council.round.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.BallotContent;
import org.hito.council.round.MatterHandler;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.Round;
import org.hito.council.round.RoundTable;
import org.hito.council.round.ballot.AdoptedConditions;
import org.hito.council.round.ballot.BallotSteps;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.round.ballot.EarlyConditionWarning;
import org.hito.council.rule.Vote;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Handles the task in which a seat casts its first ballot on a yes-or-no matter. */
@Component
public class VoteOnMilestoneHandler implements FormHandler<VoteOnMilestoneForm> {

    public static final String FORM = "vote-on-milestone";

    private final CastBallot castBallot;
    private final CommunityCalendar calendar;
    private final MessageSource texts;
    private final BallotSteps steps;
    private final AdoptedConditions adopted;
    private final RoundTable rounds;
    private final MatterHandlers matters;
    private final EarlyConditionWarning earlyConditions;

    VoteOnMilestoneHandler(
            CastBallot castBallot,
            CommunityCalendar calendar,
            MessageSource texts,
            BallotSteps steps,
            AdoptedConditions adopted,
            RoundTable rounds,
            MatterHandlers matters,
            EarlyConditionWarning earlyConditions) {
        this.castBallot = castBallot;
        this.calendar = calendar;
        this.texts = texts;
        this.steps = steps;
        this.adopted = adopted;
        this.rounds = rounds;
        this.matters = matters;
        this.earlyConditions = earlyConditions;
    }

    @Override
    public boolean secret(TaskFacts task) {
        return castBallot.isSecret(UUID.fromString(task.businessKey()));
    }

    @Override
    public List<FieldError> check(TaskFacts task, VoteOnMilestoneForm form) {
        return check(UUID.fromString(task.businessKey()), form, () -> secret(task));
    }

    @Override
    public FormSchema offered(TaskFacts task, FormSchema form) {
        UUID item = UUID.fromString(task.businessKey());
        return steps.addToBallot(
                adopted.addToBallot(offered(form, item, "vote").conditionallyRequiring("grounds"), item), item);
    }

    /** Returns the ballot form with the vote options allowed for that matter. */
    public FormSchema ballot(FormSchema form, Round round) {
        FormSchema ballot = earlyConditions.addToBallot(
                adopted.addToBallot(offered(form, round.item().id(), "vote"), round), round);
        return round.secret()
                ? ballot.withHelp(
                        "grounds",
                        texts.getMessage("council.secret.grounds.hint", null, LocaleContextHolder.getLocale()))
                : ballot.conditionallyRequiring("grounds");
    }

    /** The same for any field that offers votes. */
    public FormSchema offered(FormSchema ballot, UUID item, String path) {
        MatterHandler matter = matters.of(rounds.item(item).orElseThrow());
        Set<String> refused = Stream.of(Vote.values())
                .filter(it -> !matter.votes().contains(it))
                .map(Vote::name)
                .collect(Collectors.toSet());
        Map<String, String> labelsByValue = matter.voteLabels().entrySet().stream()
                .collect(Collectors.toMap(it -> it.getKey().name(), Map.Entry::getValue));
        if (refused.isEmpty() && labelsByValue.isEmpty()) {
            return ballot;
        }
        return ballot.withChoice(
                        path,
                        ballot.field(path).stream()
                                .flatMap(it -> it.options().stream())
                                .filter(it -> !refused.contains(it.value()))
                                .map(it ->
                                        new FormOption(it.value(), labelsByValue.getOrDefault(it.value(), it.label())))
                                .toList())
                .rulingOut(path, refused);
    }

    /**
     * Requires conditions with a future date for a conditional approval, and reasons for every vote but a plain approval. Reasons
     * are optional in a secret ballot, where typing them would show who does not approve, and in a ballot that only adopts conditions.
     */
    public List<FieldError> check(UUID item, VoteOnMilestoneForm form, BooleanSupplier secret) {
        BallotContent ballotContent = form.said(List.of());
        boolean onlyAdopts = ballotContent.conditions().isEmpty()
                && !adopted.ticked(item, form.adopt()).isEmpty();
        List<FieldError> errors = new ArrayList<>();
        if (ballotContent.vote().needsGrounds()
                && ballotContent.grounds() == null
                && !onlyAdopts
                && !secret.getAsBoolean()) {
            errors.add(FieldError.of("grounds", "required"));
        }
        if (ballotContent.vote() == Vote.APPROVE_WITH_CONDITIONS
                && ballotContent.conditions().isEmpty()
                && !onlyAdopts) {
            errors.add(FieldError.of("conditions", "required"));
        }
        for (int i = 0; i < ballotContent.conditions().size(); i++) {
            if (calendar.past(ballotContent.conditions().get(i).due())) {
                errors.add(FieldError.notBefore("conditions[" + i + "].due", calendar.today()));
            }
        }
        return errors;
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, VoteOnMilestoneForm form) {
        UUID item = UUID.fromString(task.businessKey());
        castBallot.byTask(item, content(item, form));
        return Map.of();
    }

    public BallotContent content(UUID item, VoteOnMilestoneForm form) {
        BallotContent content = form.said(adopted.ticked(item, form.adopt()));
        earlyConditions.check(item, content.conditions());
        return content;
    }
}
