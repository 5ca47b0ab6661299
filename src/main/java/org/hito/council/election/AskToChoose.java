package org.hito.council.election;

import java.util.List;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.round.matter.PutToVote;
import org.hito.council.session.SessionAccess;
import org.hito.identity.PersonView;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Asks a council to choose among candidates or options; only a person who may call its sessions can do so. The choice
 * waits for the agenda of the next session, or is voted on in writing at once if the council's rule allows that.
 */
@CommandForm(title = "council.choice.ask", lead = "council.choice.ask.lead", branching = true)
@CommandRoute(
        name = "ask-to-choose",
        summary = "Ask a body to choose among candidates or options",
        page = "/bodies/{id}/choices/new",
        api = "POST /api/bodies/{id}/choices",
        operation = "election_ask",
        status = HttpStatus.CREATED,
        notice = "council.choice.waits")
class AskToChoose
        implements FormCommand<Body, AskToChoose.SubmittedChoice>,
                SubjectLoader<Body>,
                ApiView<AskToChoose.SubmittedChoice, AskToChoose.AskedView> {

    private final Bodies bodies;
    private final SessionAccess access;
    private final OpenItem openItem;
    private final PutToVote putToVote;
    private final CurrentUser currentUser;
    private final ChoiceForms forms;
    private final RoundList rounds;
    private final RoundAccess roundAccess;

    AskToChoose(
            Bodies bodies,
            SessionAccess access,
            OpenItem openItem,
            PutToVote putToVote,
            CurrentUser currentUser,
            ChoiceForms forms,
            RoundList rounds,
            RoundAccess roundAccess) {
        this.bodies = bodies;
        this.access = access;
        this.openItem = openItem;
        this.putToVote = putToVote;
        this.currentUser = currentUser;
        this.forms = forms;
        this.rounds = rounds;
        this.roundAccess = roundAccess;
    }

    /** @param round null if the choice waits for a session */
    public record SubmittedChoice(UUID item, @Nullable Round round) {}

    /**
     * @param item the matter's id, for use in {@code items} of a session
     * @param round the written vote that was opened, or null if the choice waits for a session
     */
    public record AskedView(UUID item, @Nullable UUID round) {}

    @Override
    public Body find(Target target) {
        return bodies.get(bodyId(target));
    }

    /** The candidates must keep their seats until the choice is stored. */
    @Override
    public Body lock(Target target) {
        return bodies.lock(bodyId(target));
    }

    private static UUID bodyId(Target target) {
        if (!target.hasId()) {
            throw new BadInput("problem.missing", "body");
        }
        return Ids.of(target.text("id"));
    }

    @Override
    public String page(Body body) {
        return "/bodies/" + body.id();
    }

    @Override
    public String title(Body body) {
        return body.name();
    }

    @Override
    public Permission permission(Body body) {
        return access.convenePermission(body)
                .unless(body.advisory(), () -> new NotAllowed("problem.advisers-do-not-vote"));
    }

    @Override
    public FormPrefill prefill(Body body) {
        return forms.prefill(body);
    }

    @Override
    public SubmittedChoice execute(Body body, FormInput input) {
        AskToChooseForm form = input.validate(AskToChooseForm.class, forms::errors);
        boolean inWriting = form.way() == AskToChooseForm.Way.WRITING;
        boolean secret = form.ballot() == AskToChooseForm.BallotKind.SECRET;
        if (inWriting && !body.rule().choicesInWriting()) {
            throw new StateConflict("problem.choice-not-in-writing");
        }
        if (secret && !body.rule().secretBallot()) {
            throw new StateConflict("problem.secret-not-allowed");
        }
        Question question = new Question(
                body.id(),
                MatterType.CHOICE,
                null,
                null,
                null,
                1,
                form.title().strip(),
                form.text().strip(),
                List.of(),
                List.of(),
                submitter(body.id()),
                null,
                forms.choice(body.id(), form),
                secret,
                !inWriting);
        UUID item = inWriting ? putToVote.execute(question) : openItem.execute(question);
        return new SubmittedChoice(item, rounds.last(item).orElse(null));
    }

    /** Opens the vote if it has begun and the user may see it. */
    @Override
    public Redirect redirect(Body body, SubmittedChoice submittedChoice, Redirect standard) {
        Round round = submittedChoice.round();
        if (round == null) {
            return standard;
        }
        Redirect opened = standard.notice("council.choice.opened");
        return roundAccess.sees(round) ? opened.to("/rounds/" + round.id()) : opened;
    }

    @Override
    public AskedView view(SubmittedChoice submittedChoice) {
        Round round = submittedChoice.round();
        return new AskedView(submittedChoice.item(), round == null ? null : round.id());
    }

    /**
     * Picks a secretary without a vote as the submitter. A submitter may not vote on their own matter, and a convening chair
     * should not lose their vote.
     */
    private UUID submitter(UUID body) {
        UUID me = currentUser.person();
        List<UUID> free = access.secretaries(body).stream()
                .map(PersonView::id)
                .filter(it -> bodies.seats(body).stream().noneMatch(seat -> seat.heldBy(it) || seat.hasSubstitute(it)))
                .toList();
        return free.contains(me)
                ? me
                : free.stream().findFirst().orElseThrow(() -> new StateConflict("problem.no-secretary"));
    }
}
