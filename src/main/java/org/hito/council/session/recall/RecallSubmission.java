package org.hito.council.session.recall;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.LocksInitiative;
import org.hito.command.ReasonRequest;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.item.Item;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.matter.Recallable;
import org.hito.council.round.matter.RecalledRounds;
import org.hito.council.round.matter.RoundRecalled;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;

/**
 * The command with which a submitter takes back a submission to a council, such as a milestone, before anyone has voted
 * on it. The initiative's team can then correct it and submit it again.
 */
@CommandRoute(
        name = "recall-submission",
        summary = "Recall a submission before anybody has voted",
        page = "/rounds/{id}/recall",
        operation = "round_recall",
        notice = "council.recall.done")
@LocksInitiative(RoundAccess.INITIATIVE)
public class RecallSubmission
        implements InputCommand<RecallSubmission.Submission, ReasonRequest, Round>,
                SubjectLoader<RecallSubmission.Submission> {

    /** @param round the round on the submission that the request names */
    public record Submission(Round round) {}

    private static final String NOT_FOUND = "problem.round-not-found";

    private final RoundAccess access;
    private final RecalledRounds rounds;
    private final ObsoleteAgendaItemRemover obsoleteAgendaItemRemover;
    private final Initiatives initiatives;
    private final InAppNotifications inAppNotifications;
    private final CurrentUser currentUser;
    private final ApplicationEventPublisher events;
    private final MatterHandlers matters;

    RecallSubmission(
            RoundAccess access,
            RecalledRounds rounds,
            ObsoleteAgendaItemRemover obsoleteAgendaItemRemover,
            Initiatives initiatives,
            InAppNotifications inAppNotifications,
            CurrentUser currentUser,
            ApplicationEventPublisher events,
            MatterHandlers matters) {
        this.access = access;
        this.rounds = rounds;
        this.obsoleteAgendaItemRemover = obsoleteAgendaItemRemover;
        this.initiatives = initiatives;
        this.inAppNotifications = inAppNotifications;
        this.currentUser = currentUser;
        this.events = events;
        this.matters = matters;
    }

    /** Whether the round's page shows the button. */
    public boolean isOffered(UUID round) {
        Submission submission = new Submission(access.visible(round));
        return permission(submission).isGranted() && precondition(submission).isGranted();
    }

    @Override
    public Permission permission(Submission submission) {
        Item item = submission.round().item();
        boolean submitter = kind(item)
                .map(it -> it.recaller(item))
                .orElseGet(item::submitter)
                .equals(currentUser.person());
        return Permission.granted().unless(!submitter, () -> new NotAllowed("problem.recall-not-submitter"));
    }

    @Override
    public Permission precondition(Submission submission) {
        Round round = submission.round();
        Item item = round.item();
        if (!round.open() && !round.held()) {
            return Permission.granted().unless(true, () -> new StateConflict("problem.round-closed"));
        }
        UUID initiative = item.initiative();
        Optional<Recallable> kind = kind(item);
        return (initiative == null
                        ? Permission.granted()
                        : initiatives.status(initiative).workPermission())
                .unless(
                        kind.isEmpty(),
                        () -> new StateConflict(
                                item.aboutRequest() ? "problem.recall-request" : "problem.recall-not-possible"))
                .unless(
                        rounds.hasBegun(
                                item.id(),
                                kind.filter(Recallable::isRecallableAfterLapse).isPresent()),
                        () -> new StateConflict("problem.recall-too-late"));
    }

    @Override
    public Round execute(Submission submission, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        Round round = submission.round();
        Item item = round.item();
        rounds.recall(round, kind(item).orElseThrow(), grounds);
        obsoleteAgendaItemRemover.removeWithdrawn(item.id());
        events.publishEvent(new RoundRecalled(round.id(), item.id()));
        inAppNotifications.put(
                Stream.of("chair", "member", "substitute")
                        .map(role -> InAppNotifications.key(role, item.body()))
                        .toList(),
                "council.submission-recalled",
                Map.of("title", item.title(), "path", page(submission)),
                item.initiative());
        return round;
    }

    private Optional<Recallable> kind(Item item) {
        return item.supersedes() == null && matters.of(item) instanceof Recallable it
                ? Optional.of(it)
                : Optional.empty();
    }

    @Override
    public Submission find(Target target) {
        return new Submission(access.visible(target.id(NOT_FOUND)));
    }

    @Override
    public String page(Submission submission) {
        return "/rounds/" + submission.round().id();
    }
}
